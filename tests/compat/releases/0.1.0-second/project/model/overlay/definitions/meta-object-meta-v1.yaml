texts: {ObjectMeta.name: Our own words.}
