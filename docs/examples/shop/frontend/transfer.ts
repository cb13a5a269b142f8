export interface Transfer {
  to: string;
  amount: number;
}
