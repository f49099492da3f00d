/** Copies a text, or rejects. A page from plain http has no clipboard API, but it has the older command. */
export async function copyText(text: string): Promise<void> {
  if (isSecureContext) return navigator.clipboard.writeText(text);
  const fill = (event: ClipboardEvent): void => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
    event.stopPropagation();
  };
  addEventListener('copy', fill, true);
  const isCopied = document.execCommand('copy');
  removeEventListener('copy', fill, true);
  if (!isCopied) throw new Error('The browser blocked clipboard access. Select the text and press Ctrl+C.');
}
