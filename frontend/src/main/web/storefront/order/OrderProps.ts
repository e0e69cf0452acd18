import type { Order } from "../../common/api";

export type OrderProps = { order: Order; reload: () => Promise<unknown> };
