// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

/** A business failure. Unlike the generated fault, it is serializable, so a remote EJB can throw it too. */
public class OutOfStockException extends Exception {
    private static final long serialVersionUID = 1L;

    public OutOfStockException() {
        super("The article is out of stock");
    }
}
