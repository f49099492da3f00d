import { useMemo, useState, type ReactNode } from 'react';
import { hueOf } from '../stores/flights.ts';
import { instant, span } from '../../observe/selectors/time-text.ts';
import type { Message } from '../../observe/model/history.ts';
import { nameOfProcess } from '../../observe/model/leaders.ts';
import { useSlowTick } from '../session/use-world.ts';
import { useRun, useTrace } from '../session/use-run.ts';
import { hostOf } from '../../observe/model/world.ts';
import css from '../widgets/panes/dock.module.css';
import { labelText } from '../../observe/selectors/message-labels.ts';

const SHOWN = 120;

/** Without a chosen protocol, only messages between machines are shown. */
function isWanted(message: Message, only: string): boolean {
  return only === ''
    ? hostOf(message.from) !== hostOf(message.to)
    : (message.label?.protocol ?? message.protocol) === only;
}

/** The newest messages, with their sender, receiver and fate. */
export function MessageList(): ReactNode {
  const run = useRun();
  const tick = useSlowTick(2);
  const { select } = run.view.getState();
  const [only, setOnly] = useState('');
  const { world, history } = useTrace((state) => state.model);
  const rows = useMemo(() => {
    const { items } = history.messages;
    const found = [];
    for (let i = items.length - 1; i >= 0 && found.length < SHOWN; i--) {
      const message = items[i];
      if (message !== undefined && isWanted(message, only)) found.push(message);
    }
    return found;
    // eslint-disable-next-line react-hooks/exhaustive-deps -- rings are mutable: the tick tells that they changed
  }, [history, tick, only]);
  return (
    <div className={`${css.scroll} ${css.listBox}`} tabIndex={0} role="region" aria-label="messages">
      <table className={`${css.list} ${css.oneLine} ${css.long}`}>
        <thead>
          <tr>
            <th>sent</th>
            <th>took</th>
            <th>from</th>
            <th>to</th>
            <th>
              <select aria-label="protocol" value={only} onChange={(event) => setOnly(event.target.value)}>
                <option value="">between machines</option>
                {['raft', 'etcd', 'api', 'watch', 'kubelet', 'cri', 'pod', 'dns', 'cloud'].map((protocol) => (
                  <option translate="no" key={protocol}>
                    {protocol}
                  </option>
                ))}
              </select>
            </th>
          </tr>
        </thead>
        <tbody translate="no">
          {rows.map((message) => {
            const hue = hueOf(message.label?.protocol ?? message.protocol, hostOf(message.from), hostOf(message.to));
            const ring = message.label?.shape === 'answer';
            return (
              <tr key={`${message.connection} ${message.from} ${message.packet}`}>
                <td>
                  <time>{instant(message.at)}</time>
                </td>
                <td className={css.mono}>
                  {message.dropped !== undefined ? (
                    <span className={css.lost}>{message.dropped.fault ? 'loss' : message.dropped.why}</span>
                  ) : message.arrives === undefined ? (
                    '…'
                  ) : (
                    span(message.arrives - message.at)
                  )}
                </td>
                <td>{nameOfProcess(world, message.from)}</td>
                <td>{nameOfProcess(world, message.to)}</td>
                <td>
                  <i
                    className={`${css.hue} ${ring ? css.ring : ''}`}
                    style={{ background: `var(--${hue})`, borderColor: `var(--${hue}-edge)` }}
                  />
                  {hue === 'pod' ? (
                    <button
                      type="button"
                      className={css.request}
                      title="Show this connection’s path"
                      onClick={() => select({ kind: 'request', id: message.connection })}
                    >
                      {labelText(message.label) || message.protocol}
                    </button>
                  ) : (
                    labelText(message.label) || message.protocol
                  )}{' '}
                  <span className={css.mono}>{message.bytes} B</span>
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
