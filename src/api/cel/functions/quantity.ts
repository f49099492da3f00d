// Models Kubernetes' library for quantities.
import { isQuantity, parseQuantity, QuantityError } from '../../quantity.ts';
import { CelError, Opaque, signOf, type Functions } from '../values.ts';

export const QUANTITY = 'kubernetes.Quantity';
type Quantity = Opaque<{ readonly nanos: bigint }>;

const NANOS = 1_000_000_000n;
const quantityOf = (nanos: bigint): Quantity => new Opaque(QUANTITY, { nanos }, `${nanos}n`);
const order = (a: Quantity, b: Quantity): number => signOf(a.data.nanos, b.data.nanos);
const isInteger = ({ data: { nanos } }: Quantity): boolean => BigInt.asIntN(64, nanos / NANOS) * NANOS === nanos;

export function toQuantity(text: string): Quantity {
  try {
    return quantityOf(parseQuantity(text).nanos);
  } catch (error) {
    throw error instanceof QuantityError ? new CelError(error.message) : error;
  }
}

export const QUANTITY_FUNCTIONS: Functions = {
  [`quantity(string): ${QUANTITY}`]: toQuantity,
  'isQuantity(string): bool': isQuantity,
  [`sign(${QUANTITY}): int`]: ({ data }: Quantity) => BigInt(signOf(data.nanos, 0n)),
  [`${QUANTITY}.sign(): int`]: ({ data }: Quantity) => BigInt(signOf(data.nanos, 0n)),
  [`${QUANTITY}.compareTo(${QUANTITY}): int`]: (a: Quantity, b: Quantity) => BigInt(order(a, b)),
  [`${QUANTITY}.isGreaterThan(${QUANTITY}): bool`]: (a: Quantity, b: Quantity) => order(a, b) > 0,
  [`${QUANTITY}.isLessThan(${QUANTITY}): bool`]: (a: Quantity, b: Quantity) => order(a, b) < 0,
  [`${QUANTITY}.add(${QUANTITY}): ${QUANTITY}`]: (a: Quantity, b: Quantity) => quantityOf(a.data.nanos + b.data.nanos),
  [`${QUANTITY}.sub(${QUANTITY}): ${QUANTITY}`]: (a: Quantity, b: Quantity) => quantityOf(a.data.nanos - b.data.nanos),
  [`${QUANTITY}.add(int): ${QUANTITY}`]: (a: Quantity, b: bigint) => quantityOf(a.data.nanos + b * NANOS),
  [`${QUANTITY}.sub(int): ${QUANTITY}`]: (a: Quantity, b: bigint) => quantityOf(a.data.nanos - b * NANOS),
  [`${QUANTITY}.isInteger(): bool`]: isInteger,
  [`${QUANTITY}.asApproximateFloat(): double`]: ({ data }: Quantity) => Number(data.nanos) / 1e9,
  [`${QUANTITY}.asInteger(): int`]: (quantity: Quantity) => {
    if (!isInteger(quantity)) throw new CelError('cannot convert value to integer');
    return quantity.data.nanos / NANOS;
  },
};
