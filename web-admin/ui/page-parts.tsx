/** A page and the sections that other features add to it with `partOf`. */
import { Spin } from 'antd';
import { Suspense, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import type { Page } from './feature.ts';
import { useTexts } from './i18n.tsx';
import { IsLowerPart } from './layout.tsx';
import { HelpButton } from './manual/help-link.tsx';
import { PageGuard } from './page-guard.tsx';
import { StaleOverlay } from './stale-overlay.tsx';
import { listParts, useListedPages } from './use-pages.ts';

function Content({ page: { component: Component, isLive } }: { readonly page: Page }): ReactNode {
  return (
    <PageGuard>
      <Suspense fallback={<Spin />}>
        {isLive === true ? (
          <StaleOverlay>
            <Component />
          </StaleOverlay>
        ) : (
          <Component />
        )}
      </Suspense>
    </PageGuard>
  );
}

function jumpTo(route: string): void {
  const part = document.getElementById(`part-${route}`);
  part?.focus({ preventScroll: true });
  part?.scrollIntoView();
}

/**
 * The section that the address names comes first, so that a link from an alarm or a to-do needs no scrolling. An address
 * with more than a route, such as that of one campaign, shows its section alone.
 */
export function PageParts({ current }: { readonly current: Page }): ReactNode {
  const t = useTexts();
  const [location] = useLocation();
  const others = listParts(useListedPages(), current).filter((page) => page !== current);
  if (others.length === 0) return <Content page={current} />;
  const [, , detail = ''] = location.split('/');
  const below = detail === '' ? others : [];
  return (
    <>
      <p className="page-jumps">
        {t('nav.alsoHere')}
        {others.map(({ route, title }) => (
          <a
            key={route}
            href={`#/${route}`}
            onClick={(event) => {
              if (below.length === 0) return;
              event.preventDefault();
              jumpTo(route);
            }}
          >
            {t(title)}
          </a>
        ))}
      </p>
      {[current, ...below].map((page) => (
        <div key={page.route} id={`part-${page.route}`} className="page-part" tabIndex={-1}>
          {page !== current && <HelpButton route={page.route} />}
          <IsLowerPart value={page !== current}>
            <Content page={page} />
          </IsLowerPart>
        </div>
      ))}
    </>
  );
}
