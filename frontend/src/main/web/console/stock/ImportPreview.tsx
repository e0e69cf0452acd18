import type { Api } from "../../common/api";
import { sizeOf } from "../../common/pictures";
import { shop } from "../../common/shop";
import { Head, Table } from "../Board";
import { ValueTable } from "../files/ValueTable";
import { text } from "../text";
import { labelOf, valueOf } from "./importCells";
import { ImportRemarks } from "./ImportRemarks";
import { useFirstRows } from "./useFirstRows";

type Example = Api["ExampleRow"];

/** Shows what an import would add, change and leave out. */
export function ImportPreview({ of: preview }: { of: Api["ImportPreview"] }) {
  const words = text.wineImport;
  const { created, changed, unchanged, skipped, incomplete, examples } = preview;
  const toStore = created + changed + incomplete;
  return (
    <>
      <p class={`notice ${skipped > 0 ? "warning" : ""}`} role="status">
        {toStore + skipped + preview.withPhotos === 0 && unchanged > 0
          ? words.importedBefore
          : words.wouldDo(preview)}
      </p>
      {incomplete > 0 && <p class="notice warning">{words.wouldKeep({ rows: incomplete })}</p>}
      {preview.withoutSize > 0 && (
        <p class="notice warning">{words.withoutSize({ rows: preview.withoutSize })}</p>
      )}
      {shop.ingredientsFromVintage && preview.withoutFoodInformation > 0 && (
        <p class="notice warning">
          {text.foodInformation.missingIn({ count: preview.withoutFoodInformation })}
        </p>
      )}
      {preview.withPhotos > 0 && <p>{words.photos.named({ wines: preview.withPhotos })}</p>}
      <h3>{text.files.firstRows}</h3>
      <ValueTable of={preview.values} labelOf={labelOf} format={valueOf} />
      {created > 0 && (
        <NewWines of={examples.filter(({ changes }) => changes.length === 0)} total={created} />
      )}
      {changed > 0 && (
        <Changes of={examples.filter(({ changes }) => changes.length > 0)} total={changed} />
      )}
      <ImportRemarks of={preview.remarked} />
    </>
  );
}

function NewWines({ of: rows, total }: { of: Example[]; total: number }) {
  const words = text.wineImport;
  const { shown, more } = useFirstRows(rows);
  const title = words.newWines({ shown: shown.length, total });
  const columns = [
    "name",
    "producer",
    "type",
    "vintage",
    "country",
    "region",
    "grapes",
    "bottleMl",
    "abv",
    "price",
    "initialStock",
  ];
  return (
    <>
      <h3>{title}</h3>
      <Table label={title}>
        <Head titles={[text.fileRow, ...columns.map(labelOf)]} />
        <tbody class="import-rows">
          {shown.map(({ row, wine }) => (
            <tr>
              <td>{row}</td>
              {columns.map((field) => (
                <td>{cellOf(wine, field)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </Table>
      {more}
    </>
  );
}

function Changes({ of: rows, total }: { of: Example[]; total: number }) {
  const { shown, more } = useFirstRows(rows);
  const title = text.wineImport.changedWines({ shown: shown.length, total });
  return (
    <>
      <h3>{title}</h3>
      <Table label={title}>
        <tbody class="import-rows">
          {shown.map(({ row, wine, changes }) => (
            <tr>
              <td>{row}</td>
              <td>{wine.producer}</td>
              <th scope="row">
                {wine.name} {cellOf(wine, "vintage")}
              </th>
              <td>
                {changes.map(({ field, from, to }) => (
                  <div>
                    {labelOf(field)}
                    {text.colon} {valueOf(field, from)} → <b>{valueOf(field, to)}</b>
                  </div>
                ))}
              </td>
            </tr>
          ))}
        </tbody>
      </Table>
      {more}
    </>
  );
}

export function cellOf(wine: Example["wine"], field: string) {
  if (field === "vintage") return wine.nonVintage === "true" ? "NV" : wine.vintage;
  if (field !== "bottleMl") return valueOf(field, wine[field]);
  return sizeOf({ bottleMl: Number(wine.bottleMl) || 750, packSize: Number(wine.packSize) || 1 });
}
