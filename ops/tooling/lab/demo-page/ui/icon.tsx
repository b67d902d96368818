import type { ReactNode } from 'react';

const PATHS = {
  power: 'M12 3v9M7 6a8 8 0 1 0 10 0',
  phone: 'M4 4h5l1.5 5L8 11q2 3.5 5 5l2-2.5 5 1.5v5C11 21 3 13 4 4Z',
  microphone: 'M9 6a3 3 0 0 1 6 0v5a3 3 0 0 1-6 0ZM5 11a7 7 0 0 0 14 0M12 18v4',
  agent: 'M8 8a4 4 0 1 0 8 0a4 4 0 1 0-8 0M4 21c1-8 15-8 16 0',
  link: 'M7 17 17 7M9 7h8v8',
};

export function Icon({ name }: { readonly name: keyof typeof PATHS }): ReactNode {
  return (
    <svg className="icon" viewBox="0 0 24 24" aria-hidden>
      <path d={PATHS[name]} />
    </svg>
  );
}
