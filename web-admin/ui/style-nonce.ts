/**
 * Adds the page's CSP nonce to every style element that a library creates at run time. antd takes the nonce from its
 * configuration, but its scroll bar measurement does not (@rc-component/util, getScrollBarSize), and each blocked style
 * sheet logs a console error. Scripts do not get the nonce.
 */
export const nonce = document.querySelector<HTMLMetaElement>('meta[property="csp-nonce"]')?.nonce ?? '';

// The deprecation applies only to the overload for deprecated tag names.
// oxlint-disable-next-line typescript/no-deprecated
const createElement = document.createElement.bind(document);

// oxlint-disable-next-line typescript/no-deprecated
document.createElement = (name: string, options?: ElementCreationOptions): HTMLElement => {
  const made = createElement(name, options);
  if (made instanceof HTMLStyleElement) made.nonce = nonce;
  return made;
};
