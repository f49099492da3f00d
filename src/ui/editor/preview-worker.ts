import { renderPreview, type PreviewRequest } from './render-preview.ts';

addEventListener('message', ({ data }: MessageEvent<PreviewRequest>) => postMessage(renderPreview(data)));
