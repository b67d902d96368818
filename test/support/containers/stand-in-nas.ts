/**
 * A container shares a kernel that may lack SMB and NFS, so a library turns the share process's one mount(2) into a bind
 * mount of a folder. Everything else is the product's. The ISO's test mounts real servers.
 */
import { execFileSync } from 'node:child_process';
import { mkdir } from 'node:fs/promises';
import type { ContainerSite } from './container-site.js';
import type { Container } from './container.js';

/** It admits the SMB password "right", and of NFS only version 3, which is not the first that a node tries. */
const MOUNT = `#include <errno.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>
int mount(const char *source, const char *target, const char *type, unsigned long flags, const char *options) {
  const unsigned long BIND = 4096, REMOUNT = 32;
  if (!strstr(options, strcmp(type, "nfs") ? "password=right" : "vers=3,")) return errno = EACCES, -1;
  if (syscall(SYS_mount, "/mnt/nas", target, NULL, BIND, NULL)) return -1;
  return syscall(SYS_mount, NULL, target, NULL, BIND | REMOUNT | flags, NULL);
}`;
const DROP_INS = '/etc/systemd/system/wardline-share-.service.d';

/** Returns the share's folder, which only root can write to at first. */
export async function createNas(site: ContainerSite): Promise<string> {
  const shared = `${site.folder}/shared`;
  await mkdir(`${shared}/nas`, { mode: 0o755, recursive: true });
  execFileSync('cc', ['-shared', '-fPIC', '-o', `${shared}/mount.so`, '-xc', '-'], { input: MOUNT });
  return `${shared}/nas`;
}

export async function connectToNas(machine: Container): Promise<void> {
  await machine.run(
    `mkdir -p ${DROP_INS} && cat >${DROP_INS}/test.conf && systemctl daemon-reload`,
    '[Service]\nEnvironment=LD_PRELOAD=/mnt/mount.so\n',
  );
}
