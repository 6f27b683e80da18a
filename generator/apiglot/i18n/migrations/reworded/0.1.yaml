# UI strings that were reworded between the two 0.1.0 releases. ../ui_strings.py describes the format.
- old: "Translated: {share} % of this page. The rest is shown in English, with a mark."
  new: "Translated: {share}% of this page. The rest is shown in English, with a mark."
