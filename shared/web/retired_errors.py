"""Error codes that only earlier releases answered. They stay in the API descriptions, because clients name them."""

RETIRED_CODES = {
    "complaint-subject-not-confirmed": "A complaint was refused while events were late. It is now stored.",
    "contract-payment-was-repaid": "A repaid payment could not be returned or reversed. The repayment is now refunded.",
    "departure-cannot-be-confirmed": "A list or a contract could not depart. It now waits for a second official.",
    "given-back-already": "A benefit could not be resumed after a repayment. That money is now refunded.",
    "no-payment-left": "A recalculation could not take away every payment. The schedule may now be empty.",
    "payment-already-repaid": "A repaid payment could not be recorded as returned. That money is now refunded.",
    "raised-month-already-repaid": "A repaid month could not be raised. That money is now refunded.",
    "repayment-needs-reference": "Two equal repayments could not wait without a reference. It is now always required.",
    "returned-payment-was-repaid": "A treasury could not return a repaid payment. The repayment is now refunded.",
}
