import { useId, useRef, useState } from "preact/hooks";
import { delivery as text } from "../messages/later";
import type { Api } from "./api";
import { call } from "./session";
import { useAction } from "./useAction";

/**
 * Searches for an address and its postal code. It has no form of its own, because it is shown
 * inside the address form.
 */
export function AddressSearch({ onFound }: { onFound: (address: Api["FoundAddress"]) => void }) {
  const [found, setFound] = useState<Api["FoundAddresses"]>();
  const { isBusy, problem, run } = useAction();
  const words = useRef<HTMLInputElement>(null);
  const id = useId();

  const find = () => {
    const q = words.current!.value.trim();
    if (!q) return words.current!.focus();
    setFound(undefined);
    void run(async () => setFound(await call("POST", "/api/addresses/searches", { body: { q } })));
  };
  const findOnEnter = (event: KeyboardEvent) => {
    if (event.key !== "Enter") return;
    event.preventDefault();
    find();
  };
  return (
    <div class="field address-search">
      <label for={id}>{text.search}</label>
      <div>
        <input
          class="input"
          id={id}
          ref={words}
          type="search"
          enterkeyhint="search"
          maxLength={40}
          aria-describedby={`${id}-hint`}
          onKeyDown={findOnEnter}
        />
        <button class="button" type="button" aria-disabled={isBusy} onClick={find}>
          {text.find}
        </button>
      </div>
      <p class={problem ? "error" : "hint"} id={`${id}-hint`} role="status">
        {problem
          ? problem.code === "ADDRESS_SEARCH_TOO_VAGUE"
            ? text.tooVague
            : text.noSearch
          : found
            ? text.found({
                shown: found.addresses.length,
                total: found.total,
                hasMore: found.total > found.addresses.length,
              })
            : text.searchHint}
      </p>
      {found?.addresses.map((address) => (
        <button
          class="found"
          type="button"
          onClick={() => {
            setFound(undefined);
            onFound(address);
          }}
        >
          <b>{address.postalCode}</b> {address.line1}{" "}
          <small class="soft">
            {text.otherSpelling({ landLot: address.landLot ?? "", latin: address.latin ?? "" })}
          </small>
        </button>
      ))}
    </div>
  );
}
