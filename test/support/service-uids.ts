/** nft resolves the user names in a packet filter, and the machine that runs the tests lacks the services' users. */
const users = ['root'];

export function uidOf(user: string): number {
  if (!users.includes(user)) users.push(user);
  return user === 'root' ? 0 : 63_000 + users.indexOf(user);
}

export function withUids(rules: string): string {
  return rules.replaceAll(/(?<=skuid.*)"([\w-]+)"/g, (_, user: string) => String(uidOf(user)));
}
