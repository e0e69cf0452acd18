import type { Api } from "../../common/api";
import { number } from "../../common/format";
import { s, t } from "./translate";

type Counts = Record<"created" | "changed" | "unchanged" | "leftOut", number>;
type RemarkText = { reason: string; sentence: (value: string) => string };

/** The import of a list of wines. */
export const wineImport = {
  wineImport: {
    chooseFile: t("Import a list of wines", "와인 목록 가져오기"),
    fileHint: t(
      "An Excel or CSV file: a supplier's list, the export of another shop, or the file that you download here. You will see a preview before anything changes.",
      "공급사의 목록, 다른 쇼핑몰에서 내보낸 파일, 여기에서 내려받은 파일을 엑셀이나 CSV로 올려 주세요. 바뀔 내용을 먼저 보여 드립니다.",
    ),
    forWholeFile: t("Values for the whole file", "파일 전체에 적용할 값"),
    forWholeFileDetail: t(
      "A new wine gets these values where its row has none. All of them are optional.",
      "새 와인의 행에 값이 없을 때 사용합니다. 모두 선택 사항입니다.",
    ),
    producerHint: t("Otherwise the wine's name is taken", "비워 두면 와인 이름을 사용합니다"),
    priceFactor: t("Multiply the file's prices by", "파일의 가격에 곱할 값"),
    priceFactorHint: t("An exchange rate or a markup, such as 1.3", "환율이나 마진 배수. 예: 1.3"),
    sellAtOnce: t(
      "Put new wines on sale at once, unless the file says otherwise",
      "파일에 따로 적혀 있지 않으면 새 와인을 바로 판매",
    ),
    showPreview: t("Show the preview", "미리 보기"),
    wouldDo: ({ created, changed, unchanged, leftOut }: Counts) =>
      t(
        `Would add ${number(created)} and change ${number(changed)}. Unchanged: ${number(unchanged)}. Left out: ${number(leftOut)}.`,
        `${number(created)}종을 더하고 ${number(changed)}종을 바꿉니다. ${number(unchanged)}종은 그대로이고, ${number(leftOut)}개 행은 제외합니다.`,
      ),
    importedBefore: t(
      "The shop already has all the wines in this file. There is nothing to import.",
      "이 파일의 와인은 모두 이미 등록되어 있습니다. 가져올 내용이 없습니다.",
    ),
    newWines: (shown: number, total: number) =>
      t(
        `New wines (${number(shown)} of ${number(total)})`,
        `새 와인 (${number(total)}종 중 ${number(shown)}종)`,
      ),
    changedWines: (shown: number, total: number) =>
      t(
        `Changed wines (${number(shown)} of ${number(total)})`,
        `바뀌는 와인 (${number(total)}종 중 ${number(shown)}종)`,
      ),
    leftOutRows: (count: number) =>
      t(`Rows that are left out (${number(count)})`, `제외하는 행 (${number(count)}개)`),
    warnedRows: (count: number) =>
      t(`Rows with a warning (${number(count)})`, `주의할 행 (${number(count)}개)`),
    onlyReason: t("Show the rows with", "표시할 사유"),
    allReasons: t("Any reason", "모든 사유"),
    moreRows: t("Show more rows", "행 더 보기"),
    importNow: (wines: number) =>
      t(`Import ${number(wines)} wine${s(wines)}`, `${number(wines)}종 가져오기`),
    correctLater: t(
      "You can correct the other rows, and import the file again. No wine is added twice.",
      "나머지 행은 고친 뒤 같은 파일을 다시 가져오면 됩니다. 같은 와인이 두 번 등록되지는 않습니다.",
    ),
    progress: t("Progress of the import", "가져오기 진행률"),
    running: (stored: number, total: number) =>
      t(
        `${number(stored)} of ${number(total)} wines are imported. The import goes on if you leave this page.`,
        `${number(total)}종 중 ${number(stored)}종을 가져왔습니다. 이 화면을 벗어나도 계속 진행합니다.`,
      ),
    stop: t("Stop the import", "가져오기 중단"),
    latest: (at: string) => t(`Last import, ${at}:`, `마지막 가져오기 (${at}):`),
    done: ({ created, changed, unchanged, leftOut }: Counts) =>
      t(
        `${number(created)} added, ${number(changed)} changed, ${number(unchanged)} unchanged, ${number(leftOut)} left out.`,
        `${number(created)}종을 더하고 ${number(changed)}종을 바꿨습니다. ${number(unchanged)}종은 그대로이고, ${number(leftOut)}개 행은 제외했습니다.`,
      ),
    stopped: (rows: number) =>
      t(
        `The import was stopped with ${number(rows)} row${s(rows)} to go. Import the file again to complete it.`,
        `${number(rows)}개 행을 남기고 중단했습니다. 같은 파일을 다시 가져오면 나머지를 등록합니다.`,
      ),
    showLeftOut: t("Show the rows that were left out", "제외한 행 보기"),
    fields: {
      name: t("Name", "이름"),
      nameKo: t("Name in Hangul", "이름 (한글)"),
      producer: t("Producer", "생산자"),
      producerKo: t("Producer in Hangul", "생산자 (한글)"),
      type: t("Type", "종류"),
      country: t("Country", "국가"),
      region: t("Region", "지역"),
      grapes: t("Grapes", "품종"),
      vintage: t("Vintage", "빈티지"),
      nonVintage: t("Non-vintage", "논빈티지"),
      bottleMl: t("Size", "용량"),
      packSize: t("Bottles sold together", "묶음 병 수"),
      abv: t("Alcohol", "도수"),
      price: t("Price", "가격"),
      initialStock: t("Stock", "재고"),
      sku: t("Your own number", "자체 상품 코드"),
      barcode: t("Barcode", "바코드"),
      lwin: t("LWIN", "LWIN"),
      forSale: t("On sale", "판매 여부"),
      description: t("Description", "설명"),
      descriptionKo: t("Description in Hangul", "설명 (한글)"),
      tastingNote: t("Tasting note", "테이스팅 노트"),
      tastingNoteKo: t("Tasting note in Hangul", "테이스팅 노트 (한글)"),
      pairings: t("Food pairings", "어울리는 음식"),
      scores: t("Critics' scores", "평론가 점수"),
      reorderPoint: t("Reorder at", "재주문 기준"),
      reorderQuantity: t("Bottles to reorder", "재주문 병 수"),
      advertised: t("Advertised", "광고 여부"),
      adManagerEmail: t("Email for advertisements", "광고 담당자 이메일"),
      stockManagerEmail: t("Email for stock", "재고 담당자 이메일"),
      shopId: t("Id in this shop", "이 매장의 와인 ID"),
      id: t("Id in this shop", "이 매장의 와인 ID"),
      producerTitle: t("Title before the producer, such as Château", "생산자 앞의 호칭 (샤토 등)"),
      colour: t("Colour", "색"),
      style: t("Style, such as sparkling", "세부 종류 (스파클링 등)"),
      subregion: t("Subregion", "세부 지역"),
      appellation: t("Appellation", "원산지 명칭"),
      grapes2: t("Grape 2", "품종 2"),
      grapes3: t("Grape 3", "품종 3"),
      grapes4: t("Grape 4", "품종 4"),
      grapes5: t("Grape 5", "품종 5"),
      tags: t("Tags that name the type or country", "종류나 국가가 적힌 태그"),
      handle: t("Key that variants share (Shopify)", "옵션을 묶는 키 (Shopify)"),
      variant: t("Variant: vintage or size", "옵션: 빈티지나 용량"),
      variant2: t("Second variant", "두 번째 옵션"),
      row: t("Row", "행"),
    },
    /** Explains for each field which values it allows. */
    allowed: {
      type: t(
        "Write red, white, rosé, sparkling, dessert or fortified. The shop takes no other drinks.",
        "레드, 화이트, 로제, 스파클링, 디저트, 주정강화 중 하나여야 합니다. 와인이 아닌 상품은 등록하지 않습니다.",
      ),
      vintage: t("Write a year of four digits, or NV.", "네 자리 연도나 NV로 적어 주세요."),
      bottleMl: t(
        "Write a size from 20 ml to 30 L, such as 750, 75cl, 1.5L or 6x75cl.",
        "750, 75cl, 1.5L, 6x75cl처럼 20ml에서 30L 사이로 적어 주세요.",
      ),
      abv: t(
        "Write a percentage up to 60, such as 12.5, 12,5% or 13~14.",
        "12.5, 12.5%, 13~14처럼 60 이하로 적어 주세요.",
      ),
      price: t(
        "Write an amount such as 39,000 or 22.99. The shop's own file has whole minor units: 2299.",
        "39,000이나 22.99처럼 적어 주세요. 매장에서 내려받은 파일에는 최소 화폐 단위의 정수로 적습니다.",
      ),
      initialStock: t(
        "Write a whole number. It counts cases if the wine is sold in cases.",
        "정수로 적어 주세요. 묶음으로 판매하는 와인은 묶음 수를 적습니다.",
      ),
      packSize: t("Write a number from 1 to 99.", "1에서 99 사이로 적어 주세요."),
      forSale: t("Write true or false, or Y or N.", "true나 false, 또는 Y나 N으로 적어 주세요."),
      name: t("It may have up to 200 characters.", "200자까지 적을 수 있습니다."),
      producer: t("It may have up to 200 characters.", "200자까지 적을 수 있습니다."),
      region: t("It may have up to 100 characters.", "100자까지 적을 수 있습니다."),
      grapes: t(
        "Write up to 20 grapes of up to 60 characters each.",
        "품종은 20개까지, 각각 60자까지 적을 수 있습니다.",
      ),
      description: t("It may have up to 4,000 characters.", "4,000자까지 적을 수 있습니다."),
      sku: t("It may have up to 60 characters.", "60자까지 적을 수 있습니다."),
      lwin: t(
        "It has 7, 11, 16 or 18 digits, which must agree with the vintage and the size.",
        "7, 11, 16, 18자리 숫자이며 빈티지, 용량과 맞아야 합니다.",
      ),
    },
    remarks: {
      MISSING: {
        reason: t("missing", "값 없음"),
        sentence: () =>
          t("The row has none, and a wine needs one.", "필요한 값인데 이 행에는 없습니다."),
      },
      INVALID: {
        reason: t("not allowed", "사용할 수 없는 값"),
        sentence: (value: string) =>
          t(`“${value}” is not allowed.`, `사용할 수 없는 값입니다: “${value}”.`),
      },
      OTHER_CURRENCY: {
        reason: t("another currency", "다른 통화"),
        sentence: (value: string) =>
          t(
            `“${value}” is not in the shop's currency. Enter the exchange rate as the factor for prices.`,
            `매장의 통화가 아닙니다: “${value}”. 가격에 곱할 값에 환율을 입력해 주세요.`,
          ),
      },
      LOST_LETTERS: {
        reason: t("lost letters", "깨진 글자"),
        sentence: (value: string) =>
          t(
            `“${value}” lost letters when the file was saved. Export it again as UTF-8.`,
            `파일을 저장할 때 글자가 깨졌습니다: “${value}”. UTF-8로 다시 내보내 주세요.`,
          ),
      },
      UNKNOWN_ID: {
        reason: t("unknown", "없는 와인"),
        sentence: () =>
          t(
            "No wine has this id. If the file is from another shop, do not import this column.",
            "이 ID의 와인이 없습니다. 다른 매장의 파일이라면 이 열은 가져오지 마세요.",
          ),
      },
      DUPLICATE: {
        reason: t("twice in the file", "파일 안에서 중복"),
        sentence: (value: string) =>
          t(`Row ${value} is the same wine.`, `${value}행과 같은 와인입니다.`),
      },
      AMBIGUOUS: {
        reason: t("several wines match", "맞는 와인이 여러 개"),
        sentence: () =>
          t(
            "Several wines of the shop match this row. Add its vintage, or your own number.",
            "이 행에 맞는 와인이 매장에 여러 개 있습니다. 빈티지나 자체 상품 코드를 적어 주세요.",
          ),
      },
      OTHER_WINE: {
        reason: t("number of another wine", "다른 와인의 번호"),
        sentence: (value: string) =>
          t(
            `The row has the number of another wine, “${value}”. Give it a number of its own, or rename that wine on its page.`,
            `다른 와인(“${value}”)의 번호입니다. 새 번호를 붙이거나, 해당 와인 화면에서 이름을 바꿔 주세요.`,
          ),
      },
      WINE_IN_USE: {
        reason: t("offered or ordered", "판매나 주문이 있는 와인"),
        sentence: () =>
          t(
            "This cannot change, because the wine is offered or ordered. Empty the id to add a new wine.",
            "판매나 주문이 있는 와인이라 바꿀 수 없습니다. 새 와인으로 등록하려면 ID를 비워 주세요.",
          ),
      },
      CHANGED_MEANWHILE: {
        reason: t("changed meanwhile", "가져오는 중에 변경됨"),
        sentence: () =>
          t(
            "The wine was deleted or its number was taken during the import. Import the file again.",
            "가져오는 동안 와인이 삭제되었거나 번호가 다른 와인에 쓰였습니다. 파일을 다시 가져와 주세요.",
          ),
      },
      UNLIKELY: {
        reason: t("unlikely", "확인이 필요한 값"),
        sentence: (value: string) =>
          t(
            `“${value}” is possible, but unlikely. Please check it.`,
            `흔하지 않은 값이니 확인해 주세요: “${value}”.`,
          ),
      },
      IGNORED: {
        reason: t("not taken", "가져오지 않은 값"),
        sentence: (value: string) =>
          t(
            `“${value}” cannot be used, so the wine is imported without it.`,
            `사용할 수 없어 이 값은 빼고 가져옵니다: “${value}”.`,
          ),
      },
      UNKNOWN_COUNTRY: {
        reason: t("unknown", "모르는 국가"),
        sentence: (value: string) =>
          t(
            `“${value}” is not a known country, so it is not translated.`,
            `목록에 없는 국가라 번역되지 않습니다: “${value}”.`,
          ),
      },
      NO_PRODUCER: {
        reason: t("missing", "값 없음"),
        sentence: () =>
          t(
            "The row has none, so the wine's name is taken.",
            "이 행에는 없어서 와인 이름을 대신 사용합니다.",
          ),
      },
      NEW_NUMBER: {
        reason: t("another vintage or size", "다른 빈티지나 용량"),
        sentence: (value: string) =>
          t(
            `Another vintage or size has this number. This one becomes a wine of its own, with the number ${value}.`,
            `다른 빈티지나 용량이 같은 번호를 쓰고 있어 별도의 와인으로 등록합니다. 새 번호: ${value}`,
          ),
      },
      STOCK_KEPT: {
        reason: t("not changed", "변경하지 않음"),
        sentence: (value: string) =>
          t(
            `The shop has this wine already, so the quantity ${value} is not added. Receive new bottles on the wine's page.`,
            `이미 등록된 와인이라 수량(${value})은 재고에 더하지 않습니다. 입고는 와인 화면에서 해 주세요.`,
          ),
      },
      EXTRA_CELLS: {
        reason: t("too many cells", "칸이 너무 많음"),
        sentence: () =>
          t(
            "It has more cells than the file has titles. Check that its values are in the right columns.",
            "열 제목보다 칸이 많습니다. 값이 알맞은 열에 있는지 확인해 주세요.",
          ),
      },
    } satisfies Record<Api["ImportRemark"]["code"], RemarkText>,
  },
};
