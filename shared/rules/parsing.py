"""Parses an expression, which is written in a subset of Python's syntax. Python parses it, and never runs it."""

import ast
import re
from fractions import Fraction
from functools import lru_cache

from shared.rules.expression import (
    Aggregate,
    Arithmetic,
    Call,
    Comparison,
    Conditional,
    Constant,
    Expression,
    ExpressionFault,
    Logic,
    Membership,
    Name,
)
from shared.rules.functions import AGGREGATES, FUNCTIONS, MAX_DIGITS
from shared.texts.sentences import translate_message

MAX_EXPRESSION_LENGTH = 500
MAX_EXPRESSION_LEVELS = 20
BOOLEAN_BY_NAME = {"true": True, "false": False}
_TOKEN_PATTERN = re.compile(
    r"""(?P<text>"[ -!#-\[\]-z]*"|'[ -&(-\[\]-z]*')|(?P<number>[0-9]+(?:\.[0-9]+)?(?![\w.]))"""
    r"""|[A-Za-z_][A-Za-z0-9_]*(?![\w"'])|[-+*/<>=!()\[\],. ]|(?P<other>[\w.]+|.)"""
)
_ARITHMETIC_OPERATORS = {ast.Add: "+", ast.Sub: "-", ast.Mult: "*", ast.Div: "/"}
_COMPARISON_OPERATORS = {ast.Eq: "==", ast.NotEq: "!=", ast.Lt: "<", ast.LtE: "<=", ast.Gt: ">", ast.GtE: ">="}
_MAX_QUOTED_LENGTH = 60


@lru_cache(maxsize=4096)
def parse_expression(written: str) -> Expression:
    """Raise ExpressionFault for anything outside the language or its limits."""
    if len(written) > MAX_EXPRESSION_LENGTH:
        message = "the expression is longer than {most} characters; move a part of it into a rule"
        raise ExpressionFault(translate_message(message, most=MAX_EXPRESSION_LENGTH))
    text = " ".join(written.split())
    _check_tokens(text)
    try:
        tree = ast.parse(text, mode="eval")
    except SyntaxError as error:
        raise _build_syntax_fault(text[max((error.offset or 1) - 1, 0) :] or text) from None
    except RecursionError, MemoryError:
        raise _build_depth_fault() from None
    return _TreeConverter(text).convert(tree.body, 1)


def _check_tokens(text: str) -> None:
    """Refuse what Python would read as a comment, an escape, another kind of number or a look-alike letter."""
    brackets = 0
    for token in _TOKEN_PATTERN.finditer(text):
        if token["other"]:
            raise _build_syntax_fault(token["other"])
        if token["number"] and len(token["number"].replace(".", "")) > MAX_DIGITS:
            raise ExpressionFault(translate_message("a number has more than {most} digits", most=MAX_DIGITS))
        brackets += (token[0] in "([") - (token[0] in ")]")
        if brackets > MAX_EXPRESSION_LEVELS:
            raise _build_depth_fault()


def _build_syntax_fault(fragment: str) -> ExpressionFault:
    message = "'{written}' cannot be read in an expression; check its spelling, operators and brackets"
    printable = "".join(c if c.isprintable() else ascii(c)[1:-1] for c in fragment[:_MAX_QUOTED_LENGTH])
    return ExpressionFault(translate_message(message, written=printable))


def _build_depth_fault() -> ExpressionFault:
    message = "the expression has more than {most} levels; move a part of it into a rule"
    return ExpressionFault(translate_message(message, most=MAX_EXPRESSION_LEVELS))


class _TreeConverter:
    """Converts the allowed nodes of Python's tree. The text is ASCII, so its offsets in bytes are those in characters."""

    def __init__(self, text: str) -> None:
        self.text = text

    def convert(self, node: ast.expr, level: int) -> Expression:
        if level > MAX_EXPRESSION_LEVELS:
            raise _build_depth_fault()
        match node:
            case ast.Constant():
                return self._convert_constant(node)
            case ast.Name(name):
                return Constant(BOOLEAN_BY_NAME[name]) if name in BOOLEAN_BY_NAME else Name(name)
            case ast.UnaryOp(ast.USub(), operand):
                return Arithmetic(("-",), (Constant(Fraction(0)), self.convert(operand, level + 1)))
            case ast.UnaryOp(ast.Not(), operand):
                return Logic("not", self._convert_all([operand], level))
            case ast.BoolOp(operator, operands):
                return Logic("and" if isinstance(operator, ast.And) else "or", self._convert_all(operands, level))
            case ast.BinOp() if type(node.op) in _ARITHMETIC_OPERATORS:
                return self._convert_arithmetic(node, level)
            case ast.Compare():
                return self._convert_comparison(node, level)
            case ast.IfExp(condition, then, otherwise):
                first, second, third = self._convert_all([condition, then, otherwise], level)
                return Conditional((first, second, third))
            case ast.Call(ast.Name(function), operands, []):
                return self._convert_call(function, operands, level)
            case ast.Attribute(ast.Name(), _):
                message = "{column} is a whole column; read it with one of: {known}"
                raise ExpressionFault(translate_message(message, column=self._quote(node), known=AGGREGATES))
        raise _build_syntax_fault(self._quote(node))

    def _convert_all(self, nodes: list[ast.expr], level: int) -> tuple[Expression, ...]:
        return tuple(self.convert(node, level + 1) for node in nodes)

    def _convert_constant(self, node: ast.Constant) -> Constant:
        """Build a number from its source text, because Python has already rounded it to a float."""
        token = _TOKEN_PATTERN.fullmatch(self._quote(node))
        if token and token["number"]:
            return Constant(Fraction(token["number"]))
        if token and token["text"]:
            return Constant(token["text"][1:-1])
        raise _build_syntax_fault(self._quote(node))

    def _convert_arithmetic(self, node: ast.BinOp, level: int) -> Arithmetic:
        """Make one level of `a + b - c`, which Python nests to the left. A bracket starts a new level."""
        group = (ast.Add, ast.Sub) if isinstance(node.op, ast.Add | ast.Sub) else (ast.Mult, ast.Div)
        chain = [node]
        while isinstance(left := chain[-1].left, ast.BinOp) and isinstance(left.op, group):
            if left.col_offset != node.col_offset:
                break
            chain.append(left)
        chain.reverse()
        operators = tuple(_ARITHMETIC_OPERATORS[type(link.op)] for link in chain)
        return Arithmetic(operators, self._convert_all([chain[0].left, *(link.right for link in chain)], level))

    def _convert_comparison(self, node: ast.Compare, level: int) -> Expression:
        match node:
            case ast.Compare(left, [ast.In() | ast.NotIn() as operator], [ast.List(values)]) if values:
                membership = Membership(self._convert_all([left, *values], level))
                return membership if isinstance(operator, ast.In) else Logic("not", (membership,))
            case ast.Compare(left, operators, others) if all(type(o) in _COMPARISON_OPERATORS for o in operators):
                signs = tuple(_COMPARISON_OPERATORS[type(operator)] for operator in operators)
                return Comparison(signs, self._convert_all([left, *others], level))
        raise _build_syntax_fault(self._quote(node))

    def _convert_call(self, function: str, operands: list[ast.expr], level: int) -> Expression:
        match operands:
            case [ast.Attribute(ast.Name(rows), column)] if function in AGGREGATES:
                return Aggregate(function, rows, column)
            case _ if function in FUNCTIONS:
                return Call(function, self._convert_all(operands, level))
            case _ if function in AGGREGATES:
                message = "{function} reads one column; write it as {function}(rows.column)"
                raise ExpressionFault(translate_message(message, function=function))
        message = "there is no function {function}; available: {known}"
        raise ExpressionFault(translate_message(message, function=function, known=sorted({*FUNCTIONS, *AGGREGATES})))

    def _quote(self, node: ast.expr) -> str:
        return self.text[node.col_offset : node.end_col_offset]
