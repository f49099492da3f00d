/** With these headers, the page is cross-origin isolated. Only then can its workers share memory, which makes them much faster. */
export const isolation = {
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-embedder-policy': 'require-corp',
};
