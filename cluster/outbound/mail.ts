/** Sends e-mail through the connector. This is the only file that imports nodemailer. */
import type { Connector, Destination } from './connector.js';

interface MailServer extends Destination {
  readonly security?: 'starttls' | 'tls' | 'none';
  readonly username?: string;
  readonly password?: string;
  readonly caCertificate?: string;
}

interface Mail {
  readonly from: string;
  readonly to: string[];
  readonly subject: string;
  readonly text: string;
  readonly messageId: string;
  readonly attachments: { filename: string; contentType: string; content: Buffer }[];
}

const RESPONSE_BYTES_MAX = 16 * 1024;

/**
 * @returns The recipients that the server has rejected, if it has accepted others.
 * @throws The errors of the connector and of nodemailer.
 */
export async function sendMail(
  connector: Connector,
  { host, port, security, username, password = '', caCertificate }: MailServer,
  mail: Mail,
  signal: AbortSignal,
): Promise<readonly unknown[]> {
  const { createTransport } = await import('nodemailer');
  const connection = await connector.connect({ host, port }, signal);
  try {
    const options = {
      host,
      port,
      connection,
      secure: security === 'tls',
      requireTLS: security === 'starttls',
      ignoreTLS: security === 'none',
      maxResponseSize: RESPONSE_BYTES_MAX,
      disableUrlAccess: true,
      disableFileAccess: true,
      tls: caCertificate === undefined ? {} : { ca: caCertificate },
      ...(username === undefined ? {} : { auth: { user: username, pass: password } }),
    };
    const headers = { 'Auto-Submitted': 'auto-generated' };
    return (await createTransport(options).sendMail({ ...mail, headers })).rejected;
  } finally {
    connection.destroy();
  }
}
