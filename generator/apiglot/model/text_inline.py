from apiglot.text.inline import NEVER_FINAL as NEVER_FINAL  # TEMP-ALIAS
from apiglot.text.inline import SELDOM_FINAL as SELDOM_FINAL  # TEMP-ALIAS
from apiglot.text.inline import Span as Span  # TEMP-ALIAS
from apiglot.text.inline import iter_leaf_spans as leaves  # TEMP-ALIAS
from apiglot.text.inline import plain_text as plain  # TEMP-ALIAS
from apiglot.text.inline import parse_spans as spans  # TEMP-ALIAS
from apiglot.text.inline import split_sentence as split_sentence  # TEMP-ALIAS
