// Shows Markdown that may come from anywhere. It builds elements from tokens, so HTML stays text, and it loads only pictures that its caller knows.
import type { MarkedToken, Token, Tokens } from 'marked';
import { createElement, Fragment, useMemo, type ReactNode } from 'react';
import css from './markdown.module.css';
import { anchorOf, decodeEntities, externalUrl, known, parseMarkdown } from '../../lib/markdown.ts';

/** Gives the action of a relative link. Undefined: the link leads nowhere and shows as text. */
export type LinkAction = (href: string) => (() => void) | undefined;

interface Props {
  readonly text: string;
  /** The language of the text, if it differs from the page's. */
  readonly lang?: string | undefined;
  /** The level of `#` among the page's headings. */
  readonly topLevel: number;
  readonly actionOf: LinkAction;
  /** Gives the address of a picture of the page's own. Undefined: the picture shows as its text. */
  readonly pictureOf?: (href: string) => string | undefined;
  /** Shows a piece of code in a way of its own. `language`: of a fenced block. Undefined: it shows as usual. */
  readonly codeOf?: (code: string, language?: string) => ReactNode;
  /** Called once per rendering. Its result decorates the plain text outside links. */
  readonly createMarker?: (() => (text: string) => ReactNode) | undefined;
}

interface Context extends Omit<Props, 'text'> {
  readonly mark: ((text: string) => ReactNode) | undefined;
  readonly depth: number;
}

/** Deeper tokens show as their source. */
const MAX_NESTING = 32;

/** Each heading has `data-anchor`. An id could replace a global of the page. */
export function Markdown({ text, lang, ...rest }: Props): ReactNode {
  const tokens = useMemo(() => parseMarkdown(text), [text]);
  return (
    <div className={css.markdown} lang={lang} data-markdown>
      {tokens === undefined ? (
        <pre translate="no">{text}</pre>
      ) : (
        renderAll(tokens, { ...rest, mark: rest.createMarker?.(), depth: 0 })
      )}
    </div>
  );
}

function renderAll(tokens: readonly Token[] | undefined, outer: Context): ReactNode {
  const context = { ...outer, depth: outer.depth + 1 };
  return known(tokens).map((token, index) => (
    <Fragment key={index}>{context.depth > MAX_NESTING ? token.raw : renderBlock(token, context)}</Fragment>
  ));
}

function renderBlock(token: MarkedToken, context: Context): ReactNode {
  switch (token.type) {
    case 'heading':
      return createElement(
        `h${Math.min(6, context.topLevel + token.depth - 1)}`,
        { 'data-anchor': anchorOf(token.text), 'data-depth': token.depth, tabIndex: -1 },
        renderAll(token.tokens, context),
      );
    case 'paragraph':
      return <p>{renderAll(token.tokens, context)}</p>;
    case 'blockquote':
      return <blockquote>{renderAll(token.tokens, context)}</blockquote>;
    case 'code':
      return context.codeOf?.(token.text, token.lang) ?? <pre translate="no">{token.text}</pre>;
    case 'list':
      if (!token.ordered) return <ul>{renderAll(token.items, context)}</ul>;
      return <ol start={Number(token.start)}>{renderAll(token.items, context)}</ol>;
    case 'list_item':
      return <li>{renderAll(token.tokens, context)}</li>;
    case 'table':
      return renderTable(token, context);
    case 'hr':
      return <hr />;
    case 'space':
    case 'def':
      return null;
    default:
      return renderInline(token, context);
  }
}

function renderInline(token: MarkedToken, context: Context): ReactNode {
  switch (token.type) {
    case 'text':
      return token.tokens === undefined
        ? (context.mark ?? String)(decodeEntities(token.text))
        : renderAll(token.tokens, context);
    case 'escape':
      return token.text;
    case 'image': {
      const src = context.pictureOf?.(token.href);
      return src === undefined ? token.text : <img src={src} alt={token.text} />;
    }
    case 'codespan':
      return context.codeOf?.(token.text) ?? <code translate="no">{token.text}</code>;
    case 'strong':
    case 'em':
    case 'del':
      return createElement(token.type, null, renderAll(token.tokens, context));
    case 'br':
      return <br />;
    case 'link':
      return renderLink(token, context);
    case 'html':
      return isComment(token.raw.trim()) ? null : token.raw;
    default:
      return token.raw;
  }
}

const isComment = (html: string): boolean => html.startsWith('<!--') && html.indexOf('-->') === html.length - 3;

function renderLink({ href, tokens }: Tokens.Link, context: Context): ReactNode {
  const label = renderAll(tokens, { ...context, mark: undefined });
  const url = externalUrl(href);
  if (url !== undefined)
    return (
      <a href={url} target="_blank" rel="noopener noreferrer">
        {label}
      </a>
    );
  const action = context.actionOf(href);
  if (action === undefined) return label;
  return (
    <button type="button" role="link" onClick={action}>
      {label}
    </button>
  );
}

function renderTable({ header, rows }: Tokens.Table, context: Context): ReactNode {
  const renderCells = (tag: 'th' | 'td', cells: readonly Tokens.TableCell[]): ReactNode =>
    cells.map(({ tokens }, key) => createElement(tag, { key }, renderAll(tokens, context)));
  return (
    <table>
      <thead>
        <tr>{renderCells('th', header)}</tr>
      </thead>
      <tbody>
        {rows.map((row, index) => (
          <tr key={index}>{renderCells('td', row)}</tr>
        ))}
      </tbody>
    </table>
  );
}
