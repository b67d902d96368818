/*
 * A Node-API addon that reads all waiting datagrams of a UDP socket in one call (rtp-receiver.ts, ADR 50). It copies
 * datagrams and never looks inside them. rolldown.config.mjs compiles it.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

/* Node-API has a stable ABI. Declaring the few functions here lets the addon build without Node's headers. */
typedef struct napi_env__ *napi_env;
typedef struct napi_value__ *napi_value;
typedef struct napi_callback_info__ *napi_callback_info;
typedef napi_value (*napi_callback)(napi_env, napi_callback_info);
int napi_get_cb_info(napi_env, napi_callback_info, size_t *argc, napi_value *argv, napi_value *self, void **data);
int napi_get_value_uint32(napi_env, napi_value, uint32_t *result);
int napi_get_buffer_info(napi_env, napi_value, void **data, size_t *length);
int napi_create_int64(napi_env, int64_t, napi_value *result);
int napi_create_function(napi_env, const char *name, size_t length, napi_callback, void *data, napi_value *result);
int napi_set_named_property(napi_env, napi_value object, const char *name, napi_value);

enum { ARGUMENTS_MAX = 4, BATCH = 64, DATAGRAM_BYTES_MAX = 2048, RECORD_HEADER_BYTES = 8 };

static napi_value argument(napi_env env, napi_callback_info call, size_t index) {
  napi_value values[ARGUMENTS_MAX] = {0};
  size_t count = ARGUMENTS_MAX;
  napi_get_cb_info(env, call, &count, values, NULL, NULL);
  return values[index];
}

static uint32_t integer_argument(napi_env env, napi_callback_info call, size_t index) {
  uint32_t value = UINT32_MAX;
  napi_get_value_uint32(env, argument(env, call, index), &value);
  return value;
}

static napi_value result(napi_env env, int64_t number) {
  napi_value value = NULL;
  napi_create_int64(env, number, &value);
  return value;
}

static napi_value open_socket(napi_env env, napi_callback_info call) {
  struct sockaddr_in local = {
      .sin_family = AF_INET,
      .sin_addr.s_addr = htonl(integer_argument(env, call, 0)),
      .sin_port = htons(integer_argument(env, call, 1)),
  };
  int buffer_bytes = integer_argument(env, call, 2);
  int is_shared = integer_argument(env, call, 3);
  int fd = socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
  if (fd < 0) return result(env, -errno);
  if (setsockopt(fd, SOL_SOCKET, SO_RCVBUF, &buffer_bytes, sizeof buffer_bytes) == 0 &&
      setsockopt(fd, SOL_SOCKET, SO_REUSEPORT, &is_shared, sizeof is_shared) == 0 &&
      bind(fd, (struct sockaddr *)&local, sizeof local) == 0)
    return result(env, fd);
  int error = errno;
  close(fd);
  return result(env, -error);
}

static napi_value read_socket(napi_env env, napi_callback_info call) {
  int fd = integer_argument(env, call, 0);
  void *output = NULL;
  size_t capacity = 0;
  if (napi_get_buffer_info(env, argument(env, call, 1), &output, &capacity) != 0) return result(env, -EINVAL);

  uint8_t datagrams[BATCH][DATAGRAM_BYTES_MAX];
  struct sockaddr_in senders[BATCH];
  struct iovec vectors[BATCH];
  struct mmsghdr messages[BATCH];
  size_t used = 0;
  int count = BATCH;
  while (count == BATCH && capacity - used >= BATCH * (RECORD_HEADER_BYTES + DATAGRAM_BYTES_MAX)) {
    for (int i = 0; i < BATCH; i++) {
      vectors[i] = (struct iovec){datagrams[i], DATAGRAM_BYTES_MAX};
      messages[i].msg_hdr = (struct msghdr){
          .msg_name = &senders[i], .msg_namelen = sizeof senders[i], .msg_iov = &vectors[i], .msg_iovlen = 1};
    }
    count = recvmmsg(fd, messages, BATCH, 0, NULL);
    if (count < 0 && errno != EAGAIN && used == 0) return result(env, -errno);
    for (int i = 0; i < count; i++) {
      if (messages[i].msg_hdr.msg_flags & MSG_TRUNC) continue;
      uint8_t *record = (uint8_t *)output + used;
      uint16_t length = htons(messages[i].msg_len);
      memcpy(record, &senders[i].sin_addr, 4);
      memcpy(record + 4, &senders[i].sin_port, 2);
      memcpy(record + 6, &length, 2);
      memcpy(record + RECORD_HEADER_BYTES, datagrams[i], messages[i].msg_len);
      used += RECORD_HEADER_BYTES + messages[i].msg_len;
    }
  }
  return result(env, used);
}

static napi_value count_drops(napi_env env, napi_callback_info call) {
  uint32_t counters[SK_MEMINFO_VARS] = {0};
  socklen_t length = sizeof counters;
  if (getsockopt(integer_argument(env, call, 0), SOL_SOCKET, SO_MEMINFO, counters, &length) < 0)
    return result(env, -errno);
  return result(env, counters[SK_MEMINFO_DROPS]);
}

static void export_function(napi_env env, napi_value exports, const char *name, napi_callback callback) {
  napi_value function = NULL;
  napi_create_function(env, name, strlen(name), callback, NULL, &function);
  napi_set_named_property(env, exports, name, function);
}

napi_value napi_register_module_v1(napi_env env, napi_value exports) {
  export_function(env, exports, "open", open_socket);
  export_function(env, exports, "read", read_socket);
  export_function(env, exports, "countDrops", count_drops);
  return exports;
}
