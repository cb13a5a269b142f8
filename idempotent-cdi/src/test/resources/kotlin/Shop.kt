// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop

import io.idempotent.Idempotent
import jakarta.enterprise.context.ApplicationScoped
import jakarta.transaction.Transactional
import java.util.function.Function

sealed interface Payment

object Declined : Payment

data object Pending : Payment

data class Paid(val number: String, val cents: Long = 0, val note: String? = null) : Payment

class Refund(val number: String) : Payment {
    companion object : Payment
}

@JvmInline
value class Iban(val text: String) : Payment

@JvmInline
value class Cents(val count: Long)

data class Transfer(val from: Iban, val to: Iban?, val amount: Cents, val parts: List<Cents>) : Payment

data class Money(val cents: Long) : Payment {
    companion object {
        val ZERO = Money(0)
    }
}

data class Invoice(val net: Int, val isPaid: Boolean) : Payment {
    val gross: Int by lazy { net * 2 }
    val label: String get() = "invoice $net"
}

sealed class Verdict(val code: Int) : Payment {
    object Fraud : Verdict(1)

    data object Review : Verdict(2)

    class Other(code: Int, val why: String) : Verdict(code)
}

data class Batch(val first: Payment, val all: List<Payment>, val byName: Map<String, Payment>, val last: Declined?)

@ApplicationScoped
open class Till {
    @Transactional
    @Idempotent(key = ["#{order}"], payload = [])
    open fun pay(order: String, payment: Payment): Payment = payment

    @Transactional
    @Idempotent(key = ["#{order}"], payload = [])
    open fun batch(order: String, batch: Batch): Batch = batch

    @Transactional
    @Idempotent(key = ["#{order}"], payload = [])
    open fun decline(order: String): Declined = Declined

    @Transactional
    @Idempotent(key = ["#{order}"], payload = [])
    open fun iban(order: String, text: String): Iban = Iban(text)
}

/** Calls each method twice with the same key, and returns the replays that differ from the first result. */
class Checkout : Function<Any, List<String>> {
    private val constants = listOf(Declined, Pending, Refund, Money.ZERO, Verdict.Fraud, Verdict.Review)
    private val values =
        listOf(
            Paid("P-1", 5),
            Iban("DE1"),
            Transfer(Iban("DE1"), null, Cents(5), listOf(Cents(2), Cents(3))),
            Money(5),
            Invoice(7, true),
            Invoice(8, false).also { it.gross },
        )

    override fun apply(bean: Any): List<String> {
        val till = bean as Till
        val wrong = mutableListOf<String>()
        for ((index, payment) in (constants + values).withIndex()) {
            till.pay("pay-$index", payment)
            till.batch("batch-$index", Batch(payment, listOf(payment), mapOf("a" to payment), Declined))
            val batch = till.batch("batch-$index", Batch(Pending, emptyList(), emptyMap(), null))
            for (replay in listOf(till.pay("pay-$index", Paid("again")), batch.first, batch.all[0], batch.byName["a"])) {
                if (replay != payment || (payment in constants && replay !== payment)) wrong += "$payment: $replay"
            }
            if (batch.last !== Declined) wrong += "a field of an object's type"
        }
        till.pay("other", Verdict.Other(3, "why"))
        if ((till.pay("other", Pending) as Verdict.Other).let { it.code != 3 || it.why != "why" }) wrong += "a sealed class"
        if (till.decline("decline") !== till.decline("decline")) wrong += "an object as the return type"
        if (till.iban("iban", "DE1") != till.iban("iban", "DE2")) wrong += "a value class as the return type"
        return wrong
    }
}

@ApplicationScoped
open class Suspending {
    @Transactional
    @Idempotent(key = ["#{order}"], payload = [])
    open suspend fun pay(order: String): String = order
}

@ApplicationScoped
open class Wrapping {
    @Transactional
    @Idempotent(key = ["#{order}"], payload = [])
    open fun pay(order: String): Result<String> = Result.success(order)
}
