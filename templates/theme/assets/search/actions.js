// The English words in which readers and authors of REST APIs name actions, and other words that mean much the same.
// Other languages reach them through the glossary.
"use strict";

globalThis.RestWords = (() => {
  const split = (text) => text.trim().split(/\s+/);
  const splitLines = (text) => text.trim().split("\n").map(split);

  return {
    /** The verbs of each basic action. Any of them can stand for another. */
    actions: {
      create: split("create add new make register insert submit generate define post place upsert"),
      list: split("list enumerate browse scroll"),
      read: split("get read fetch retrieve view show see inspect return display describe obtain look lookup find check collect"),
      update: split("update change edit modify set configure adjust alter patch replace overwrite increase decrease raise reduce"),
      delete: split("delete remove drop destroy erase discard revoke unregister uninstall"),
    },
    /** Verbs that an API may have an operation for, by the basic action that serves if it has none. */
    commands: {
      create: split(`
        start run launch begin trigger execute invoke upload import send publish push pull install copy clone connect attach join
        assign grant give invite buy purchase book pay label tag schedule convert restore recover store save write
        deploy provision mount open issue
      `),
      update: split(`
        pause suspend freeze resume restart reboot enable activate disable deactivate move rename reschedule refresh rotate renew
        upgrade scale resize prevent allow block approve reject turn reset mark promote extend switch
      `),
      read: split("download monitor watch follow tail stream listen count search query filter validate verify ping test"),
      delete: split("stop cancel abort halt terminate kill end close clear clean purge prune wipe disconnect detach leave unassign"),
    },
    /** Words after which the object of a verb has ended. */
    prepositions: new Set(split("of for from in into inside to on by with within at as via under that which and or using based is are")),
    /** The action of an operation whose title names none. */
    methods: { GET: "read", HEAD: "read", POST: "create", PUT: "update", PATCH: "update", DELETE: "delete" },
    /** Words that say nothing about an operation, besides the filler words of any sentence. */
    fillers: new Set(split(`
      all every new who specific specified particular whole entire certain another old one single api endpoint request call
      parameter property inside details information s
    `)),
    /** Each line has words of similar meaning. */
    synonyms: splitLines(`
      start run launch begin trigger execute invoke
      execute exec
      stop cancel abort halt terminate interrupt
      kill terminate
      pause suspend freeze
      resume unpause continue unfreeze
      restart reboot
      enable activate
      disable deactivate
      search find query lookup
      clear clean purge prune wipe empty reset
      restore recover rollback
      backup snapshot dump
      download export save
      upload import load
      upload send attach
      publish push upload
      pull download install
      copy clone duplicate
      connect attach join link
      disconnect detach leave unlink
      assign grant give add
      buy purchase order book pay checkout
      login authenticate auth signin credentials
      authenticate authentication authorization auth
      refresh rotate renew regenerate
      test ping verify validate check
      initialize init bootstrap create
      upgrade update
      paginate scroll iterate page
      monitor watch stream follow subscribe
      count total number
      batch bulk multiple several array
      health healthy alive ping liveness
      ready readiness
      status state progress
      info information detail details
      statistics stats metrics usage
      log output
      configuration config setting settings option parameters
      user account member person
      password secret credential
      key token
      permission privilege right access
      admin administrator
      role permission
      policy rule
      quota limit
      job task execution run
      image picture photo
      file document
      folder directory
      label tag
      server instance host
      price cost fee
      disk storage space
      repository repo
      organization org
      environment env
      maximum max limit
      minimum min
      identifier id
      error issue problem
      notification webhook callback
      replace overwrite
    `),
  };
})();
