# Style rules that swift-format lacks, for ast-grep. scripts/lint applies them.
id: nested-conditional
language: swift
severity: error
message: Replace the nested conditional expression with `if`, `switch` or a named value.
rule:
  kind: ternary_expression
  inside:
    kind: ternary_expression
    # A closure is a function of its own, so a conditional in it is not nested.
    stopBy:
      kind: lambda_literal
---
id: tuple-assignment
language: swift
severity: error
message: Assign one value on each line. To exchange two values, use `swap`.
rule:
  any:
    - kind: assignment
      all:
        - has:
            field: target
            regex: '^\('
        - has:
            field: result
            kind: tuple_expression
            has: { nthChild: 2, regex: '.' }
    - kind: property_declaration
      all:
        - has:
            field: name
            regex: '^\('
        - has:
            field: value
            kind: tuple_expression
            has: { nthChild: 2, regex: '.' }
