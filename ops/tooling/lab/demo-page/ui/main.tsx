/** The page that `npm start` offers first. It belongs to the lab and is never packaged. */
import { useEffect, useState, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import type { Language } from '../../traffic/demo-script.ts';
import type { DemoState } from '../protocol.ts';
import { Heard } from './heard.tsx';
import { Icon } from './icon.tsx';
import { connect, panelLink } from './lab.ts';
import { Phone } from './phone.tsx';
import { Site } from './site.tsx';
import { en } from './texts.en.ts';
import { zh } from './texts.zh.ts';
import { Accounts, Tour } from './tour.tsx';
import './page.css';
import './phone.css';
import './site.css';

const STORAGE_KEY = 'wardline.language';

function readLanguage(): Language {
  return (localStorage.getItem(STORAGE_KEY) ?? navigator.language).startsWith('zh') ? 'zh' : 'en';
}

function Page(): ReactNode {
  const [state, setState] = useState<DemoState>();
  const [language, setLanguage] = useState(readLanguage);
  const t = language === 'zh' ? zh : en;
  useEffect(() => connect(setState), []);
  useEffect(() => {
    localStorage.setItem(STORAGE_KEY, language);
    document.documentElement.lang = language === 'zh' ? 'zh-CN' : 'en';
    document.title = `Wardline · ${t.demo}`;
  }, [language, t]);
  const demo = state && { state, language, t };
  return (
    <>
      <header>
        <strong className="brand">Wardline</strong>
        <span className="tag">{t.demo}</span>
        <span className="hint history">{state && t.history[state.history]}</span>
        <button className="language" onClick={() => setLanguage(language === 'zh' ? 'en' : 'zh')}>
          {t.otherLanguage}
        </button>
        {demo?.state.isReady === true && (
          <a className="button primary" href={panelLink(demo, 'dutyManager')} target="_blank">
            {t.openPanel}
            <Icon name="link" />
          </a>
        )}
      </header>
      <main>
        <div className="headline">
          <h1>{t.headline}</h1>
          <p>{t.intro}</p>
        </div>
        {state?.problem !== undefined && (
          <p className="card problem" role="alert">
            {t.failed} {state.problem}
          </p>
        )}
        {demo === undefined ? (
          <p className="card" role="status">
            {t.connecting}
          </p>
        ) : (
          <div className="columns">
            <Phone {...demo} />
            <div className="column">
              <Heard {...demo} />
              <Site {...demo} />
            </div>
            <div className="column" inert={!demo.state.isReady}>
              <Tour {...demo} />
              <Accounts {...demo} />
            </div>
          </div>
        )}
      </main>
    </>
  );
}

const root = document.querySelector('#root');
if (root !== null) createRoot(root).render(<Page />);
