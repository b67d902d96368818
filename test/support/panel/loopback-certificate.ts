/** Creates a self-signed certificate for test servers on 127.0.0.1. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';

export function makeLoopbackCertificate(
  folder: string,
  address = '127.0.0.1',
): {
  readonly key: string;
  readonly certificate: string;
} {
  const [key, certificate] = [`${folder}/key.pem`, `${folder}/certificate.pem`];
  const request = [
    'req',
    '-x509',
    '-newkey',
    'ec',
    '-pkeyopt',
    'ec_paramgen_curve:P-256',
    '-nodes',
    '-days',
    '2',
  ];
  const names = ['-subj', '/CN=a server of a test', '-addext', `subjectAltName=IP:${address}`];
  execFileSync('openssl', [...request, ...names, '-keyout', key, '-out', certificate], { stdio: 'ignore' });
  return { key, certificate };
}

/** Formats a time some days from now as YYYYMMDDHHMMSSZ. */
function timeAfter(days: number): string {
  return new Date(Date.now() + days * 86_400_000).toISOString().replace(/[-:T]|\.\d+/g, '');
}

/**
 * Creates a certificate signed by a CA whose own certificate is not included, as a hospital typically supplies it.
 * @param days Validity in days; a negative value gives an expired certificate.
 */
export function makeHospitalCertificate(
  folder: string,
  days: number,
): { readonly key: string; readonly cert: string } {
  const authority = makeLoopbackCertificate(folder);
  const [key, request, cert] = [`${folder}/leaf-key.pem`, `${folder}/leaf-request.pem`, `${folder}/leaf.pem`];
  const run = (words: string): void => {
    execFileSync('openssl', words.split(' '), { stdio: 'ignore' });
  };
  run(
    `req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=panel -keyout ${key} -out ${request}`,
  );
  // `openssl x509` cannot backdate a certificate in both OpenSSL 3.0 and 3.5.
  writeFileSync(`${folder}/index.txt`, '');
  writeFileSync(
    `${folder}/ca.cnf`,
    `[test]\ndatabase=${folder}/index.txt\nserial=${folder}/serial\n[names]\ncommonName=supplied\n`,
  );
  const ca = `ca -batch -notext -config ${folder}/ca.cnf -name test -policy names -md sha256 -rand_serial`;
  const issuer = `-cert ${authority.certificate} -keyfile ${authority.key} -outdir ${folder}`;
  const validity = `-startdate ${timeAfter(-7)} -enddate ${timeAfter(days)}`;
  run(`${ca} ${issuer} ${validity} -in ${request} -out ${cert}`);
  return { key: readFileSync(key, 'utf8'), cert: readFileSync(cert, 'utf8') };
}
