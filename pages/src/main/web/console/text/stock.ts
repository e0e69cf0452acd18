import { number, smallestUnit } from "../../common/format";
import type { ImportedWines, Movement, Replenishment } from "../api";
import { s, t } from "./translate";

/** Wines and their stock. */
export const stock = {
  wine: t("Wine", "와인"),
  wines: t("Wines", "와인"),
  noWines: t("No wine matches.", "맞는 와인이 없습니다."),
  anyType: t("Any type", "모든 종류"),
  fewestFirst: t("Fewest first", "적은 순"),
  left: t("Left", "남음"),
  inQueue: t("In the queue", "대기"),
  factory: t("Orders to the factory", "공장 주문"),
  factoryOrder: (bottles: number, state: string) =>
    t(`${number(bottles)}, ${state}`, `${number(bottles)}병, ${state}`),
  factoryStates: {
    OPEN: t("not accepted yet", "접수 전"),
    ORDERED: t("ordered", "주문함"),
    FULFILLED: t("delivered", "들어옴"),
    FAILED: t("failed", "실패"),
  } satisfies Record<Replenishment["status"], string>,
  noFactoryOrders: t("Nothing was ordered.", "주문한 것이 없습니다."),
  onHand: (bottles: number) => t(`${number(bottles)} bottles on hand`, `보유 ${number(bottles)}병`),
  free: t("free", "판매 가능"),
  held: t("held for orders", "주문에 확보"),
  allotted: t("allotted to releases", "선착순 판매에 배정"),
  waitingInQueue: (orders: number) =>
    t(
      `${number(orders)} order${s(orders)} in the queue`,
      `줄에서 기다리는 주문 ${number(orders)}건`,
    ),
  drift: (bottles: number) =>
    t(
      `The counters differ from the ledger by ${bottles}. See the audit.`,
      `집계와 장부가 ${bottles}병 다릅니다. 점검을 보십시오.`,
    ),
  asCustomersSee: t("What customers see", "고객 화면으로 보기"),
  ledger: t("Ledger", "장부"),
  noMovements: t("No bottle has moved.", "들어오거나 나간 와인이 없습니다."),
  movements: {
    INITIAL: t("first stock", "처음 재고"),
    RECEIVED: t("received", "입고"),
    SOLD: t("sold", "판매"),
    RETURNED: t("returned", "반품"),
    CORRECTED: t("corrected", "정정"),
  } satisfies Record<Movement["kind"], string>,
  bottles: t("Bottles", "병"),
  reference: t("Reference", "참조 번호"),
  referenceHint: t(
    "Such as the delivery note's number. The same one counts once",
    "납품서 번호 등입니다. 같은 번호는 한 번만 셉니다",
  ),
  receive: t("Receive bottles", "입고"),
  receiveNow: t("Add to stock", "재고에 더하기"),
  received: t("The bottles are in stock.", "재고에 더했습니다."),
  correct: t("Correct the stock", "재고 정정"),
  correctNow: t("Correct", "정정하기"),
  correctHint: t("Negative to write bottles off", "줄일 때는 음수로"),
  endSale: t("Take off sale", "판매 중단"),
  sellAgain: t("Sell again", "판매 재개"),
  openOrders: t("Orders that go on:", "계속 진행하는 주문:"),
  endSaleDetail: t(
    "This counts for new orders. Orders that customers have placed go on, and so do releases.",
    "새 주문에만 적용합니다. 이미 들어온 주문과 선착순 판매는 그대로 진행합니다.",
  ),
  editWine: t("Change the wine", "와인 정보 바꾸기"),
  picture: t("Picture in the shop", "매장에 보이는 사진"),
  choosePhoto: t("Upload a photo", "사진 올리기"),
  photoHint: t("Upright, with the bottle in the middle", "세로로, 병이 가운데 오게"),
  removePhoto: t("Remove the photo", "사진 지우기"),
  removePhotoDetail: t("The shop shows a drawn bottle again.", "매장에는 다시 병 그림이 보입니다."),
  save: t("Save", "저장"),
  saved: t("Saved.", "저장했습니다."),
  newWine: t("New wine", "새 와인"),
  addWine: t("Add wine", "와인 추가하기"),
  addWineDetail: t(
    "It is on sale at once. A photo comes next.",
    "바로 판매가 시작됩니다. 사진은 다음 화면에서 올립니다.",
  ),
  wineAdded: (wine: string) => t(`“${wine}” is in the shop.`, `“${wine}” 등록을 마쳤습니다.`),
  manyWines: t("Many at once, from a file", "파일로 한꺼번에 등록하기"),
  asCustomersWillSee: t("As the shop will show it", "매장에 보일 모습"),
  wineNameHint: t("As on the label, without the year", "라벨에 적힌 대로, 빈티지는 빼고"),
  optional: t("Optional", "선택 사항"),
  moreWineFields: t(
    "More: size, description, numbers, reordering",
    "더 보기: 용량, 설명, 상품 코드, 재주문",
  ),
  name: t("Name", "이름"),
  producer: t("Producer", "생산자"),
  region: t("Region", "지역"),
  inKorean: (field: string) => t(`${field} in Hangul`, `${field} (한글)`),
  countryHint: t("Choose from the list", "목록에서 선택"),
  termsHint: t(
    "Choose from the list; a comma before the next. Other names are not translated",
    "목록에서 선택하고 여러 개는 쉼표로 구분합니다. 목록에 없는 이름은 번역되지 않습니다",
  ),

  nonVintage: t("Non-vintage: a blend of several years", "논빈티지: 여러 해를 섞은 와인"),
  bottleMl: t("Bottle, in ml", "병 용량, ml"),
  packSize: t("Bottles sold together", "묶음 병 수"),
  packHint: t("Price and stock are those of the whole pack", "가격과 재고는 묶음 단위입니다"),
  sku: t("Your own number", "자체 상품 코드"),
  lwinHint: t("The trade's number: 7, 11, 16 or 18 digits", "업계 번호: 7, 11, 16, 18자리"),
  wineFile: t("All wines as a file", "모든 와인을 파일로"),
  downloadWines: t("Download (CSV)", "내려받기 (CSV)"),
  chooseFile: t("Import a file (CSV)", "파일 가져오기 (CSV)"),
  wineFileDetail: t(
    "A row changes the wine with its id, your number (sku), its LWIN, or its name, vintage and size. Other rows add a wine. You see what would change first.",
    "id, 자체 상품 코드(sku), LWIN 또는 이름·빈티지·용량이 같은 와인은 수정하고, 나머지는 새로 등록합니다. 바뀔 내용을 먼저 보여 드립니다.",
  ),
  imported: (isDone: boolean, { created, changed, unchanged }: ImportedWines) =>
    isDone
      ? t(
          `${created} added, ${changed} changed.`,
          `${created}종을 더하고 ${changed}종을 바꿨습니다.`,
        )
      : t(
          `Would add ${created} and change ${changed}. ${unchanged} stay as they are.`,
          `${created}종을 더하고 ${changed}종을 바꿉니다. ${unchanged}종은 그대로입니다.`,
        ),
  importedBefore: t(
    "The shop already has all wines of this file. There is nothing to import.",
    "이 파일의 와인은 모두 이미 등록되어 있습니다. 가져올 내용이 없습니다.",
  ),
  importNow: t("Import", "가져오기"),
  alcohol: t("Alcohol, in percent", "알코올 도수, %"),
  price: t(`Price, in ${smallestUnit}`, `가격, ${smallestUnit}`),
  initialStock: t("Bottles on hand", "보유 병 수"),
  reorderPoint: t("Reorder at", "재주문 기준"),
  reorderQuantity: t("Bottles to reorder", "재주문 병 수"),
  description: t("Description", "설명"),
};
