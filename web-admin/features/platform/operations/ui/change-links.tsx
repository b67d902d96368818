import { Fragment, type ReactNode } from 'react';
import { useAllowedPages } from '#web-admin/ui/use-pages.ts';
import type { Change } from '../model/list-changes.ts';

/** Lists what a restore or a merge has named, with a link to each page that the user may open. */
export function ChangeLinks({ changes }: { readonly changes: readonly Change[] }): ReactNode {
  const pages = useAllowedPages();
  return changes.map(({ text, route, keys }, index) => (
    <Fragment key={text}>
      {index > 0 && ' / '}
      {pages.some((page) => page.route === route?.split('/')[0]) ? (
        <a className="inline-link" href={`#/${route ?? ''}`} title={keys}>
          {text}
        </a>
      ) : (
        <span title={keys}>{text}</span>
      )}
    </Fragment>
  ));
}
