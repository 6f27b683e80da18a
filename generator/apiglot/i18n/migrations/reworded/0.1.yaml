# UI strings that were reworded between 0e8087c and 9a36c76. ../ui_strings.py describes the format.
- old: "Translated: {share} % of this page. The rest is shown in English, with a mark."
  new: "Translated: {share}% of this page. The rest is shown in English, with a mark."
