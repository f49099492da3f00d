import { useState, type ReactNode } from 'react';
import { usePage, useRun, useRunState } from '../session/use-run.ts';
import type { GatewayLinkState, OpenGateway } from '../session/gateway.ts';
import css from '../widgets/app.module.css';
import { download } from '../base/save-file.ts';
import { closeDialog, complain, Modal } from '../widgets/modal.tsx';

/** Shows how kubectl, helm and client libraries outside the page reach the cluster in it. */
export function GatewayDialog(): ReactNode {
  const page = usePage();
  const run = useRun();
  const gateway = useRunState((state) => state.gateway);
  return (
    <Modal title="Connect kubectl">
      <div role="status" data-gateway={gateway.kind}>
        <p>{sentence(gateway)}</p>
      </div>
      {(gateway.kind === 'yours' || gateway.kind === 'held') && <Address gateway={gateway} />}
      <div className={css.row}>
        {(gateway.kind === 'held' || gateway.kind === 'lost') && (
          <button type="button" className={`${css.button} ${css.main}`} onClick={() => page.takeGateway()}>
            {gateway.kind === 'held' ? 'Take it over' : 'Connect again'}
          </button>
        )}
        <button type="button" className={css.button} onClick={() => closeDialog(run)}>
          Close
        </button>
      </div>
    </Modal>
  );
}

function sentence(gateway: GatewayLinkState): string {
  switch (gateway.kind) {
    case 'none':
      return 'This is a static page, and kubectl needs a server to connect to. To use your own kubectl, helm or client libraries, or to lead a live class, serve the page with the kubarium command, or with npm start in a checkout.';
    case 'locked':
      return 'To connect kubectl, open the address that kubarium or npm start printed in your terminal. It ends in ?token=…, which keeps out other users of this computer and changes each time the server starts.';
    case 'without':
      return 'This run was started without kubectl access. Start a new run to connect.';
    case 'connecting':
      return 'Connecting to the Kubarium server.';
    case 'yours':
      return 'kubectl, helm and client libraries on this computer can reach the cluster in this page. Their requests are recorded in the run along with your own actions.';
    case 'held':
      return "Another page is connected, so kubectl is using that page's cluster.";
    case 'lost':
      return 'This page has lost its connection to the Kubarium server. If you restart the server, open the new address that it prints.';
  }
}

function Address({ gateway }: { readonly gateway: OpenGateway }): ReactNode {
  return (
    <>
      <Line label="In a shell" text={`export KUBECONFIG=${quoted(gateway.file)}`} />
      <Line label="Then try" text="kubectl get nodes" />
      <Line label="Address" text={gateway.address} />
      <div className={css.row}>
        <button
          type="button"
          className={css.button}
          onClick={() => download('kubeconfig', gateway.kubeconfig, 'application/yaml')}
        >
          Download the kubeconfig
        </button>
      </div>
      <p className={css.small}>
        This file gives you administrator access (kubernetes-admin) from this computer while the page is open. Each new
        run rewrites it with new certificates.
      </p>
    </>
  );
}

/** As a shell reads it. */
function quoted(path: string): string {
  return /^[A-Za-z0-9/._+-]+$/.test(path) ? path : `'${path.replaceAll("'", `'\\''`)}'`;
}

function Line({ label, text }: { readonly label: string; readonly text: string }): ReactNode {
  const run = useRun();
  const [copied, setCopied] = useState(false);
  const copy = (): void => {
    navigator.clipboard.writeText(text).then(
      () => setCopied(true),
      (error: unknown) => complain(run, error),
    );
  };
  return (
    <div className={css.copied}>
      <label>
        {label}
        <input readOnly value={text} onFocus={(event) => event.target.select()} />
      </label>
      <button type="button" className={css.button} aria-label={`Copy: ${label}`} onClick={copy}>
        {copied ? 'Copied' : 'Copy'}
      </button>
    </div>
  );
}
