"""Let the translations of guides follow their texts to other pages.

moved_texts.py finds renamed pages and moved paragraphs, and moves.py gives their entries the new keys.
returning_blocks.py brings an archived wording along to the page that its paragraph moves to.
"""
