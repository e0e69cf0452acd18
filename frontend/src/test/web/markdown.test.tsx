import { lexer } from "marked";
import { render } from "preact";
import { expect, test } from "vitest";
import { Markdown } from "../../main/web/common/Markdown";

function rendered(source: string) {
  const root = document.createElement("div");
  render(<Markdown tokens={lexer(source)} label="About" />, root);
  return root;
}

test.each([
  ["# Us", "<h2>Us</h2>"],
  ["**Red** & *white* \\*", "<p><strong>Red</strong> &amp; <em>white</em> *</p>"],
  ["3. [Terms](/terms)", '<ol start="3"><li><a href="/terms">Terms</a></li></ol>'],
  ["[Call](tel:123)", '<p><a href="tel:123">Call</a></p>'],
  ["![Cellar](https://example.com/a.png)", '<p><a href="https://example.com/a.png">Cellar</a></p>'],
])("%s is formatted", (source, html) => {
  expect(rendered(source).innerHTML).toBe(html);
});

test.each([
  ["<b>Bold</b>", "<b>Bold</b>"],
  ["<script></script>", "<script></script>"],
  ["[Run](javascript:void)", "Run"],
])("%s is only text", (source, text) => {
  const root = rendered(source);

  expect(root.querySelector(":not(p)")).toBeNull();
  expect(root.textContent).toBe(text);
});
