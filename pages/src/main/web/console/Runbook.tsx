import { lexer, type Token, type Tokens } from "marked";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import runbook from "../../../../../docs/runbook.md";
import { Table } from "./Board";
import { text } from "./text";

/** Keeps links from deployed alert rules working after a heading is renamed. */
const LEGACY_ANCHOR = /^<a id="[^"]+"><\/a>$/gm;

/** The runbook's sections, by heading anchor. */
const SECTIONS = new Map(
  runbook
    .replace(LEGACY_ANCHOR, "")
    .split(/^## /m)
    .slice(1)
    .map((section) => {
      const end = section.indexOf("\n");
      const title = section.slice(0, end);
      return [title.toLowerCase().replace(/\W+/g, "-"), section.slice(end)] as const;
    }),
);

/** Shows the runbook's advice on a known problem, folded away. */
export function Runbook({ section }: { section: string }) {
  const [isOpen, setOpen] = useState(false);
  const advice = SECTIONS.get(section);
  if (!advice) throw new Error(`The runbook has no section ${section}`);
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{text.runbook}</summary>
      {isOpen && (
        <div class="stack runbook" lang="en">
          {lexer(advice).map(elementOf)}
        </div>
      )}
    </details>
  );
}

/**
 * Converts Markdown to elements, because the pages' security policy forbids inserting HTML as text.
 * Links become plain text, because they lead to documents that the console does not have.
 */
function elementOf(token: Token): ComponentChildren {
  const children = () => (token as Tokens.Generic).tokens?.map(elementOf) ?? token.raw;
  switch (token.type) {
    case "paragraph":
      return <p>{children()}</p>;
    case "code":
      return <pre tabIndex={0}>{(token as Tokens.Code).text}</pre>;
    case "codespan":
      return <code>{(token as Tokens.Codespan).text}</code>;
    case "strong":
      return <strong>{children()}</strong>;
    case "list":
      return (
        <ul>
          {(token as Tokens.List).items.map((item) => (
            <li>{item.tokens.map(elementOf)}</li>
          ))}
        </ul>
      );
    case "table":
      return <Rows of={token as Tokens.Table} />;
    case "space":
      return null;
    default:
      return children();
  }
}

const Rows = ({ of: { header, rows } }: { of: Tokens.Table }) => (
  <Table label={text.runbook}>
    <thead>
      <tr>
        {header.map(({ tokens }) => (
          <th scope="col">{tokens.map(elementOf)}</th>
        ))}
      </tr>
    </thead>
    <tbody>
      {rows.map((row) => (
        <tr>
          {row.map(({ tokens }) => (
            <td>{tokens.map(elementOf)}</td>
          ))}
        </tr>
      ))}
    </tbody>
  </Table>
);
