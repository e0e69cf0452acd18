import type { MarkedToken, Token, Tokens } from "marked";
import { h, type ComponentChildren, type ComponentType } from "preact";

/** An allow-list. Other links become text, including the runbook's relative links to documents. */
const LINK = /^(https?:|mailto:|tel:|\/)/i;

/** The content security policy allows only the shop's own pictures, so others become links. */
const PICTURES = "/api/shop/pictures/";

/** The options of marked's `lexer` for a merchant's text, in which a line break means one. */
export const CONTENT = { gfm: true, breaks: true };

type TableProps = { label: string; children: ComponentChildren };

const ScrollingTable = ({ label, children }: TableProps) => (
  <div class="scroll" role="group" aria-label={label} tabIndex={0}>
    <table class="table">{children}</table>
  </div>
);

type Props = {
  /** The output of marked's `lexer`. */
  tokens: Token[];
  /** The accessible name of tables. */
  label: string;
  Table?: ComponentType<TableProps>;
};

/** Renders Markdown as elements, never as an HTML string. Embedded HTML is therefore only text. */
export function Markdown({ tokens, label, Table = ScrollingTable }: Props) {
  const inside = (parent: { tokens?: Token[] }) =>
    (parent.tokens as MarkedToken[] | undefined)?.map(elementOf);

  const tableOf = ({ header, rows }: Tokens.Table) => (
    <Table label={label}>
      <thead>
        <tr>
          {header.map((cell) => (
            <th scope="col">{inside(cell)}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr>
            {row.map((cell) => (
              <td>{inside(cell)}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </Table>
  );

  function elementOf(token: MarkedToken): ComponentChildren {
    switch (token.type) {
      case "heading":
        // The page's title is its only h1.
        return h(`h${Math.max(2, token.depth)}`, null, inside(token));
      case "paragraph":
        return <p>{inside(token)}</p>;
      case "strong":
      case "em":
      case "del":
      case "blockquote":
        return h(token.type, null, inside(token));
      case "br":
      case "hr":
        return h(token.type, null);
      case "code":
        return <pre tabIndex={0}>{token.text}</pre>;
      case "codespan":
        return <code>{token.text}</code>;
      case "link":
        return LINK.test(token.href) ? <a href={token.href}>{inside(token)}</a> : inside(token);
      case "list": {
        const items = token.items.map((item) => <li>{inside(item)}</li>);
        return token.ordered ? <ol start={Number(token.start)}>{items}</ol> : <ul>{items}</ul>;
      }
      case "table":
        return tableOf(token);
      case "text":
        return inside(token) ?? token.text;
      case "escape":
        return token.text;
      case "image":
        if (token.href.startsWith(PICTURES))
          return <img src={token.href} alt={token.text} loading="lazy" />;
        return LINK.test(token.href) ? (
          <a href={token.href}>{token.text || token.href}</a>
        ) : (
          token.text
        );
      case "space":
      case "def":
        return null;
      default:
        return token.raw;
    }
  }

  return <>{inside({ tokens })}</>;
}
