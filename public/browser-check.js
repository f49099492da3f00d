// Tells users of an old browser why the page may fail. Such a browser may not parse the page's code, so this file uses only old syntax.
(function () {
  // Browsers load no modules from a disk. The single file needs none, and has this script inline.
  if (location.protocol === 'file:' && document.currentScript.src) {
    document.body.innerHTML =
      '<main style="max-width:36em;margin:20vh auto;padding:1em;font:16px/1.5 sans-serif"><h1>This folder needs a web server</h1>' +
      '<p>Browsers block its scripts when you open it from a disk. Open <a>kubarium.html</a> instead: ' +
      'it contains the whole of Kubarium, and needs neither a server nor a network.</p></main>';
    document.querySelector('a').href = 'kubarium.html' + location.hash;
    return;
  }
  // Each browser got one of these features last: Safari 17.4, Chrome 120 and Firefox 125.
  if ('checkVisibility' in document.body && window.URL && 'canParse' in URL && 'popover' in document.body) return;
  const note = document.createElement('div');
  note.setAttribute('role', 'alert');
  note.style.cssText =
    'position:fixed;z-index:1000;left:0;right:0;bottom:0;padding:16px;font:16px/1.4 sans-serif;color:#fff;background:#8a3500';
  note.textContent =
    'This browser is too old for Kubarium, so the page may not work. It needs Chrome or Edge 120, Firefox 125, or Safari 17.4. ' +
    'On an iPhone or iPad, update the system to 17.4 or later. ';
  const button = note.appendChild(document.createElement('button'));
  button.textContent = 'Try it anyway';
  button.style.cssText = 'font:inherit;padding:4px 12px;color:inherit;background:none;border:1px solid;border-radius:4px';
  button.onclick = function () {
    document.body.removeChild(note);
  };
  document.body.appendChild(note);
})();
