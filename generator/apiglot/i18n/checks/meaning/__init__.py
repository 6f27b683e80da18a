"""Checks that a translation states the same facts as its source: numbers, values, negations and key words.

sentences.py aligns the two texts, and claims.py runs the checks that compare them sentence by sentence. To support
another language, add its words to vocabulary.py and number_words.py.
"""
