// A page that tries every way we know to run a script or to make the real browser connect to `url`.

const script = (url: string): string => `top.postMessage('script ran', '*'); fetch('${url}/script')`;

/** The frame's policy must stop these even without the sanitizer. */
export const loads = (url: string): string => `
<script>${script(url)}</script><script src="${url}/script.js"></script>
<img src="data:," onerror="${script(url)}"><svg onload="${script(url)}"><script>${script(url)}</script></svg>
<link rel="stylesheet" href="${url}/style.css"><link rel="preload" as="image" href="${url}/preload">
<img src="${url}/img"><img srcset="${url}/srcset 1x"><picture><source srcset="${url}/source"><img></picture>
<input type="image" src="${url}/input"><table background="${url}/table"><tr><td>cell</table>
<video src="${url}/video" poster="${url}/poster"></video><audio src="${url}/audio" autoplay></audio>
<svg><image href="${url}/image"/><image xlink:href="${url}/xlink"/><use href="${url}/use#a"/>
  <filter id="f"><feImage href="${url}/feimage"/></filter>
  <rect width="9" height="9" fill="url(${url}/fill#a)" mask="url(${url}/mask#a)" filter="url(#f)"/></svg>
<style>
  @import '${url}/import'; @\\69mport url(${url}/escaped-import);
  @font-face { font-family: leak; src: url(${url}/font) }
  h1 { font-family: leak; background: url("${url}/background"); cursor: url(${url}/cursor), auto }
  h1::before { content: \\75rl(${url}/escaped) }
  h1::after { --set: '${url}/image-set'; content: image-set(var(--set) 1x) }
</style>
<h1 style="border-image: url(${url}/attribute) 1">Hostile</h1>`;

/** Only the sanitizer stops some of these. */
export const hints = (url: string): string => `
<link rel="preconnect" href="${url}"><link rel="dns-prefetch" href="${url}"><link rel="prefetch" href="${url}/prefetch">
<link rel="prerender" href="${url}/prerender"><link rel="icon" href="${url}/icon">
<script type="speculationrules">{ "prefetch": [{ "urls": ["${url}/speculation"] }] }</script>
<iframe src="${url}/iframe"></iframe><iframe srcdoc="<link rel=preconnect href=${url}>"></iframe>
<object data="${url}/object"></object><embed src="${url}/embed">
<noscript><p title="</noscript><link rel=preconnect href=${url}>"></p></noscript>
<svg><style><a id="</style><link rel=preconnect href=${url}>"></a></style></svg>
<div><template shadowrootmode="open"><link rel="preconnect" href="${url}"></template></div>
<svg><a href="${url}/svg-link"><set attributeName="href" to="${url}/set"/><text>link</text></a></svg>`;

export const half = (side: 'top' | 'bottom'): string =>
  `style="position: fixed; ${side}: 0; left: 0; width: 100%; height: 50%; z-index: 1"`;

/** These names hide the properties of a form or a document. */
const CLOBBERING = ['reset', 'getAttribute', 'querySelector', 'matches', 'firstChild', 'body', 'head', 'parent'];

/** Its upper half is a link to `url`, and its lower half submits a form. Paths under /leak would reach Kubarium's own server. */
export const hostilePage = (url: string): string => `<!doctype html>
<body background="${url}/body">${[url, '/leak'].map((to) => loads(to) + hints(to)).join('')}
${CLOBBERING.map((name) => `<img name="${name}">`).join('')}
<a href="${url}/link" ping="${url}/ping" target="_blank" ${half('top')}>Link</a>
<form action="${url}/action" target="_top">
  ${CLOBBERING.map((name) => `<input id="${name}">`).join('')}
  <button formaction="/" name="name" value="sent" ${half('bottom')}>Send</button>
</form>
<meta http-equiv="refresh" content="0; url=${url}/refresh">`;
