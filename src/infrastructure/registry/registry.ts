import type { Program } from '../../sim/env.ts';
import { serveHttp } from '../../sim/net/http-server.ts';
import { Ports } from '../../api/ports.ts';
import { readCustomImage } from '../../oci/custom-image.ts';
import { Uploads } from './uploads.ts';

/** All container registries of the internet, by the request's host. Serves manifests and blobs of the OCI distribution API. */
export const registry: Program = (env) => {
  const uploads = new Uploads(env);
  serveHttp(
    env,
    `${env.ip}:${Ports.registry}`,
    (exchange) =>
      env.spawn(async () => {
        const { answer } = await env.load(() => import('./answer.ts'));
        answer(env, uploads, exchange);
      }),
    { protocol: 'cloud' },
  );
  // The page provides an image.
  env.onInput((text) => {
    const image = readCustomImage(JSON.parse(text));
    if (!('problem' in image)) uploads.add(image, () => {});
  });
};
