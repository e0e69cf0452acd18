import { useRef, useState } from "preact/hooks";

type Words = Record<"label" | "copy" | "copied" | "copyByHand" | "hint", string>;

/** A value with a button that copies it. */
export function CopyField({ value, words }: { value: string; words: Words }) {
  const input = useRef<HTMLInputElement>(null);
  const [outcome, setOutcome] = useState("");

  // A browser may reject the clipboard, and has none on plain HTTP. The value is selected first, so
  // that it can then be copied by hand.
  const copy = async () => {
    input.current!.select();
    const isCopied = await navigator.clipboard?.writeText(value).then(
      () => true,
      () => false,
    );
    setOutcome(isCopied ? words.copied : words.copyByHand);
  };

  return (
    <>
      <div class="row copy-field">
        <input class="input" ref={input} aria-label={words.label} value={value} readOnly />
        <button class="button" type="button" onClick={() => void copy()}>
          {words.copy}
        </button>
      </div>
      <p class="soft" role="status">
        {outcome || words.hint}
      </p>
    </>
  );
}
