export interface Transfer {
  to: string;
  amount: number;
}

export interface TransferList {
  id: string;
  rows: { id: number; transfer: Transfer }[];
}
