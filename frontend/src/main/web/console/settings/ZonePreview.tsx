import type { RefObject } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { Field, type Fields } from "../../common/Field";
import { call, problemOf, type Problem } from "../../common/session";
import { shop } from "../../common/shop";
import { text } from "../text";
import { Choice, countryOptions, listOf } from "./controls";

const words = text.settings.zones;

/** The milliseconds without a change after which the preview is requested. */
const DEBOUNCE_MILLIS = 300;

/** `fields` are those of the form for which the API has responded. */
type Preview = { fields: Fields; response?: Api["ZonesPreview"]; problem?: Problem };

export const placesOf = (fields: Fields, zone: string) => ({
  countries: listOf(fields[`${zone}.countries`]),
  postalCodes: listOf(fields[`${zone}.postalCodes`]),
});

/** Requests the API's interpretation of the zones in the element's form, again after each edit. */
export function useZonePreview(element: RefObject<HTMLElement | null>) {
  const [preview, setPreview] = useState<Preview>({ fields: {} });
  useEffect(() => {
    const form = element.current!.closest("form")!;
    let timer: ReturnType<typeof setTimeout>;
    const request = async () => {
      const requestTimer = timer;
      const fields = Object.fromEntries(new FormData(form)) as Fields;
      const zones = listOf(fields["zones"]).map((zone) => placesOf(fields, zone));
      const { triedCountry: country = "", triedCode: postalCode } = fields;
      const body = { zones, ...(postalCode && { place: { country, postalCode } }) };
      const outcome =
        zones.length > 0 &&
        (await call("POST", "/api/settings/delivery/previews", { body }).then(
          (response) => ({ response }),
          (error) => ({ problem: problemOf(error) }),
        ));
      if (requestTimer === timer) setPreview({ fields, ...outcome });
    };
    const requestDebounced = () => {
      clearTimeout(timer);
      timer = setTimeout(request, DEBOUNCE_MILLIS);
    };
    requestDebounced();
    form.addEventListener("input", requestDebounced);
    return () => {
      clearTimeout(timer);
      form.removeEventListener("input", requestDebounced);
    };
  }, []);
  return preview;
}

function nameOf({ fields }: Preview, index: number) {
  const id = listOf(fields["zones"])[index];
  return fields[`${id}.name`] || words.zone({ number: index + 1 });
}

export const previewOf = ({ response, fields }: Preview, zone: string) =>
  response?.zones[listOf(fields["zones"]).indexOf(zone)];

/** Shows in words which postal codes a zone has, and why it cannot be saved. */
export function ZoneReading({ zone, preview }: { zone: string; preview: Preview }) {
  const read = previewOf(preview, zone);
  const codes = read?.postalCodes ?? [];
  const hasOneCountry = placesOf(preview.fields, zone).countries.length === 1;
  const understood = codes.flatMap(({ range, level }) =>
    range && level
      ? [(range.first === range.last ? words.one : words.range)({ ...range, level })]
      : [],
  );
  const faults = [
    ...(codes.length > 0 && !hasOneCountry
      ? [words.needsOneCountry]
      : codes.filter(({ range }) => !range).map(({ typed }) => words.notUnderstood({ typed }))),
    ...(read?.conflictsWith === undefined
      ? []
      : [words.conflict({ other: nameOf(preview, read.conflictsWith) })]),
  ];
  return (
    <div class="field" aria-live="polite">
      {understood.length > 0 && (
        <p class="hint">{words.understood({ places: understood.join("; ") })}</p>
      )}
      {faults.map((fault) => (
        <p class="error">{fault}</p>
      ))}
    </div>
  );
}

/** Shows which zone an order to a postal code would get. */
export function TryPostalCode({ all, preview }: { all: string[]; preview: Preview }) {
  const place = preview.response?.place;
  return (
    <>
      <div class="side-by-side">
        <Field
          name="triedCode"
          label={words.tryCode}
          maxLength={20}
          // Enter would save the form.
          onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
        />
        <Choice
          name="triedCountry"
          label={words.tryCountry}
          options={countryOptions(all)}
          chosen={shop.country}
        />
      </div>
      <p aria-live="polite">
        {place &&
          (place.zone !== undefined
            ? words.triedZone({ name: nameOf(preview, place.zone) })
            : place.valid
              ? words.triedNoZone
              : words.triedInvalid)}
      </p>
    </>
  );
}
