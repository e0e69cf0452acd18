import { number } from "../../common/format";
import { s, t } from "./translate";

/** The choice of a file and of its columns, which all imports share. */
export const files = {
  files: {
    reading: t("Reading the file…", "파일을 읽고 있습니다…"),
    columns: t("Columns of the file", "파일의 열"),
    guessed: (rows: number) =>
      t(
        `The file has ${number(rows)} row${s(rows)}. Check that each field has the right column.`,
        `파일에 ${number(rows)}개 행이 있습니다. 항목마다 알맞은 열이 선택되었는지 확인해 주세요.`,
      ),
    remembered: (rows: number) =>
      t(
        `The file has ${number(rows)} row${s(rows)}. The columns are those that were chosen for the last file with these titles.`,
        `파일에 ${number(rows)}개 행이 있습니다. 열 제목이 같은 지난번 파일에서 선택한 열을 그대로 적용했습니다.`,
      ),
    titleRow: t("Row with the column titles", "열 제목이 있는 행"),
    noTitles: t("The file has no titles", "열 제목이 없는 파일"),
    field: t("Field", "항목"),
    column: t("Column in the file", "파일의 열"),
    examples: t("First values", "처음 값"),
    required: t("required", "필수"),
    choose: t("Choose a column", "열을 선택해 주세요"),
    notImported: t("Do not import", "가져오지 않음"),
    allFields: t("Show all fields", "모든 항목 보기"),
    emptyColumn: t("This column is empty.", "비어 있는 열입니다."),
    leftOut: (titles: string[]) =>
      t(
        `These columns are left out: ${titles.join(", ")}`,
        `가져오지 않는 열: ${titles.join(", ")}`,
      ),
    inRow: (row: number) => t(`See row ${row}.`, `${row}행을 확인해 주세요.`),
    faults: {
      UNREADABLE: t(
        "This file cannot be read. Save it as an Excel workbook (.xlsx) or as CSV.",
        "읽을 수 없는 파일입니다. 엑셀 통합 문서(.xlsx)나 CSV로 저장해 주세요.",
      ),
      PASSWORD: t(
        "This file is protected by a password. Save it without one.",
        "암호가 걸린 파일입니다. 암호를 풀고 저장해 주세요.",
      ),
      WEB_PAGE: t(
        "This file is a web page or an XML file. Open it in Excel, and save it as a workbook (.xlsx).",
        "웹 페이지나 XML 형식의 파일입니다. 엑셀에서 연 뒤 통합 문서(.xlsx)로 저장해 주세요.",
      ),
      TOO_LARGE: t(
        "This file is too large. Split it, delete the columns that are not needed, or save an .xls file as .xlsx.",
        "파일이 너무 큽니다. 파일을 나누거나 필요 없는 열을 지워 주세요. .xls 파일은 .xlsx로 저장하면 작아집니다.",
      ),
      OPEN_QUOTE: t(
        "The quotation marks of a cell do not match.",
        "따옴표의 짝이 맞지 않는 칸이 있습니다.",
      ),
      DAMAGED_TEXT: t(
        "Some letters were lost when this file was saved. Export it again as UTF-8 or as a workbook.",
        "파일을 저장할 때 글자가 깨졌습니다. UTF-8이나 엑셀 통합 문서로 다시 내보내 주세요.",
      ),
    },
  },
};
