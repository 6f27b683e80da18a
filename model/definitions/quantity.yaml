# yaml-language-server: $schema=../.schema/definition.json
definitions:
- name: io.k8s.apimachinery.pkg.api.resource.Quantity
  type: string
  description: |-
    A fixed-point number with an optional suffix, such as `500Gi` or `250m`.

    It is serialized in this format:

    ```
    <quantity>        ::= <signedNumber><suffix>
    <digit>           ::= 0 | 1 | ... | 9
    <digits>          ::= <digit> | <digit><digits>
    <number>          ::= <digits> | <digits>.<digits> | <digits>. | .<digits>
    <sign>            ::= "+" | "-"
    <signedNumber>    ::= <number> | <sign><number>
    <signedDigits>    ::= <digits> | <sign><digits>
    <suffix>          ::= <binarySI> | <decimalExponent> | <decimalSI>
    <binarySI>        ::= Ki | Mi | Gi | Ti | Pi | Ei
    <decimalSI>       ::= n | u | m | "" | k | M | G | T | P | E
    <decimalExponent> ::= "e" <signedDigits> | "E" <signedDigits>
    ```

    Notes on the format:

    - `<suffix>` may be empty, because `<decimalSI>` includes `""`.
    - For the prefixes in `<binarySI>`, see http://physics.nist.gov/cuu/Units/binary.html.
    - `1Ki` is 1024, but `1k` is 1000.

    A quantity may have 9 decimal places at most, and more precise numbers are rounded up. For example, `0.1n` is rounded up to `1n`. Some fields are rounded further: in the resource requests of a container, `0.1m` becomes `1m`. With a suffix from `<binarySI>`, the magnitude is capped at 2^63-1.

    The exponent after `e` or `E` is an integer, without a decimal point.

    A number with more than 29 significant digits is rounded away from zero to that many. An exponent beyond ±2147483647 is reduced to that limit.

    A Quantity that is parsed from a string keeps the type of its suffix and uses this type again when it is serialized.

    Before a Quantity is serialized, it is put into canonical form. The exponent or suffix is adjusted up or down, and the mantissa is decreased or increased to match. The result has these properties:

    - No precision is lost.
    - There are no fractional digits.
    - The exponent or suffix has the largest possible value.

    The sign is written only for negative numbers.

    Examples:

    - `1.5` is serialized as `1500m`.
    - `1.5Gi` is serialized as `1536Mi`.

    Internally, the number is NEVER represented by a floating-point number. This is the purpose of the type.

    Values in non-canonical form are parsed as well, if they are well formed, but they are written back in canonical form. Therefore, always use canonical form, or do not compare values as text (diff).

    The format is meant to make these numbers difficult to use without special handling code. The hope is that implementors then also use a fixed-point implementation.
