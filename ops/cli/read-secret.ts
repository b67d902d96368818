/** Reads a secret from standard input, without echo on a terminal. In an argument it would be visible to every user. */
import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';

/**
 * @param name such as `PIN`.
 * @param isConfirmed On a terminal, asks a second time.
 * @param refuse Returns the error to throw.
 */
export async function readSecret(
  name: string,
  isConfirmed: boolean,
  refuse: (details: { readonly problem: string }) => Error,
): Promise<string> {
  const { stdin, stderr } = process;
  const output = new Writable({
    write: (_chunk, _encoding, done) => {
      done();
    },
  });
  const reader = createInterface({ input: stdin, output, terminal: stdin.isTTY, historySize: 0 });
  const lines = reader[Symbol.asyncIterator]();
  const ask = async (prompt: string): Promise<string> => {
    if (stdin.isTTY) stderr.write(prompt);
    const line = await lines.next();
    if (stdin.isTTY) stderr.write('\n');
    if (line.done === true || line.value === '') throw refuse({ problem: `no ${name} was entered` });
    return line.value;
  };
  try {
    const secret = await ask(`Enter the ${name}: `);
    if (isConfirmed && stdin.isTTY && (await ask(`Repeat the ${name}: `)) !== secret)
      throw refuse({ problem: `the two ${name}s differ` });
    return secret;
  } finally {
    reader.close();
  }
}
